/** Reads what is in a directory, without the code that is tested. */
import { createHash } from "node:crypto";
import { readdir, readFile, readlink } from "node:fs/promises";
import { basename, join, relative } from "node:path";

/** The bytes of all files, by their paths. A link counts as a file with its target as content. */
export type Contents = ReadonlyMap<string, Buffer>;

const HEADER_BYTES = 8;
const KEY = /-----BEGIN PRIVATE KEY-----[^-]+|"key": ?"[^"]+|^[0-9a-f]{64}$/gm;

export async function contentsOf(root: string, dir = root): Promise<Contents> {
  const contents = new Map<string, Buffer>();
  for (const entry of await readdir(dir, { withFileTypes: true })) {
    const path = join(dir, entry.name);
    if (entry.isDirectory()) for (const [name, bytes] of await contentsOf(root, path)) contents.set(name, bytes);
    else contents.set(relative(root, path), entry.isFile() ? await readFile(path) : Buffer.from(await readlink(path)));
  }
  return contents;
}

/** Tests compare digests, because a failed comparison prints its values and files hold keys. */
export function digestsOf(contents: Contents): Record<string, string> {
  return Object.fromEntries([...contents].map(([name, bytes]) => [name, digest(bytes)]));
}

/** The digests of private keys, ledger secrets and API keys in the files that `isIn` accepts. */
export function keysOf(contents: Contents, isIn: (path: string) => boolean): string[] {
  return [...contents].flatMap(([path, bytes]) =>
    isIn(path) ? (bytes.toString("latin1").match(KEY) ?? []).map(digest) : [],
  );
}

/** The digests of entries that a signature in the same file follows (docs/spec/ledger.md §1). */
export function entriesOf(contents: Contents, isIn: (path: string) => boolean): string[] {
  return [...contents].flatMap(([path, bytes]) => {
    if (!isIn(path) || !/^(ledger|tail)_/.test(basename(path)) || bytes.length < HEADER_BYTES) return [];
    const end = Math.min(Number(bytes.readBigUint64LE(0)) || bytes.length, bytes.length);
    const entries: Buffer[] = [];
    for (let at = HEADER_BYTES; at + HEADER_BYTES <= end;) {
      const next = at + HEADER_BYTES + bytes.readUIntLE(at + 2, 6);
      if (next <= end) entries.push(bytes.subarray(at, next));
      at = next;
    }
    return entries.slice(0, entries.findLastIndex((entry) => entry.includes("internal.signatures")) + 1).map(digest);
  });
}

function digest(data: Buffer | string): string {
  return createHash("sha256").update(data).digest("hex");
}
