/** Saves small JSON files so that a crash leaves the old or the new one. Bytes become base64. */
import * as fs from "node:fs";
import { dirname } from "node:path";
import { base64, fromBase64 } from "@sealane/wire";

/** @param kind - Names the content and its version, so that `load` takes no other file for it. */
export function save(path: string, kind: string, content: object): void {
  const encode = (_: string, value: unknown) => (value instanceof Uint8Array ? { base64: base64(value) } : value);
  fs.writeFileSync(`${path}.new`, JSON.stringify({ kind, content }, encode, 2), { mode: 0o600, flush: true });
  fs.renameSync(`${path}.new`, path);
  syncFolder(dirname(path));
}

export function load<Content>(path: string, kind: string): Content {
  const text = fs.readFileSync(path, "utf8");
  try {
    const file = JSON.parse(text, (_, value) => (value?.base64 === undefined ? value : fromBase64(value.base64)));
    if (file.kind === kind) return file.content;
  } catch {
    // The parser's message would quote the text, which may hold keys.
  }
  throw new Error(`${path} is damaged, or is not a file of the kind "${kind}". Check the path.`);
}

/** Makes the names in a folder durable. */
export function syncFolder(path: string): void {
  if (process.platform === "win32") return; // Windows cannot sync a folder.
  const folder = fs.openSync(path, "r");
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
