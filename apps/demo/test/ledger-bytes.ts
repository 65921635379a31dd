/**
 * Reads the entries of a ledger directory as raw bytes (docs/spec/ledger.md §1.2). It does not use
 * `@sealane/ledger`, so that the comparisons do not trust the code that wrote the files.
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

const CHUNK_NAME = /^ledger_(\d+)(?:-(\d+))?(?:\.committed)?$/;
const CHUNK_HEADER_BYTES = 8;
const ENTRY_HEADER_BYTES = 8;

/** @throws {Error} when a chunk is missing or an entry is incomplete. */
export async function readLedgerBytes(dir: string): Promise<readonly Buffer[]> {
  const chunks: { readonly file: string; readonly first: number }[] = [];
  for (const file of await readdir(dir)) {
    const match = CHUNK_NAME.exec(file);
    if (match !== null) chunks.push({ file, first: Number(match[1]) });
  }
  chunks.sort((a, b) => a.first - b.first);
  const entries: Buffer[] = [];
  for (const { file, first } of chunks) {
    if (first !== entries.length + 1)
      throw new Error(`${join(dir, file)} starts with entry ${first}, but entry ${entries.length + 1} is next`);
    const bytes = await readFile(join(dir, file));
    const tableOffset = Number(bytes.readBigUInt64LE(0));
    const end = tableOffset === 0 ? bytes.length : tableOffset;
    for (let offset = CHUNK_HEADER_BYTES; offset < end;) {
      if (end - offset < ENTRY_HEADER_BYTES) throw new Error(`${join(dir, file)} is cut short at byte ${offset}`);
      const next = offset + ENTRY_HEADER_BYTES + bytes.readUIntLE(offset + 2, 6);
      if (next > end) throw new Error(`${join(dir, file)} is cut short at byte ${offset}`);
      entries.push(bytes.subarray(offset, next));
      offset = next;
    }
  }
  return entries;
}
