/**
 * Damages a ledger by entry and field (docs/spec/ledger.md §1 and §2). An offset in a file would
 * hit another field in each run, because the sizes of entries depend on how writes were gathered.
 */
import { open, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

const CHUNK_HEADER_BYTES = 8;
const ENTRY_HEADER_BYTES = 8;
/** The offset of each field in an entry. The `value` is its last byte, which is mostly private. */
const FIELDS = { version: 0, flags: 1, length: 2, tag: 8, seqno: 24, view: 32, public: 44, value: -1 } as const;
/** In the flags, this bit says that a chunk ends before the entry. No tag covers it. */
const BIT = 0x02;

/**
 * Flips one bit of an entry. A second call repairs it, except in a `length`. It writes in place, so
 * the node may be running.
 * @param folder - A folder with chunks, such as `ledger` in a node's directory.
 * @param entry - A seqno or a transaction id.
 * @returns the path of the chunk.
 */
export async function damageEntry(folder: string, entry: number | string, field: keyof typeof FIELDS): Promise<string> {
  const seqno = Number(String(entry).split(".").at(-1));
  const chunks = (await readdir(folder)).flatMap((name) => {
    const first = Number(/^ledger_(\d+)(-\d+)?(\.committed)?$/.exec(name)?.[1]);
    return first <= seqno ? { first, path: join(folder, name) } : [];
  });
  const [chunk] = chunks.sort((a, b) => b.first - a.first);
  if (chunk === undefined) throw new Error(`${folder} has no chunk with entry ${seqno}`);
  const bytes = await readFile(chunk.path);
  const entriesEnd = bytes.readUInt32LE(0) || bytes.length; // an open chunk has no table
  let [start, end] = [0, CHUNK_HEADER_BYTES];
  for (let at = chunk.first; at <= seqno; at++) {
    if (end + ENTRY_HEADER_BYTES > entriesEnd) throw new Error(`${chunk.path} ends before entry ${seqno}`);
    [start, end] = [end, end + ENTRY_HEADER_BYTES + bytes.readUIntLE(end + FIELDS.length, 6)];
  }
  const position = (field === "value" ? end : start) + FIELDS[field];
  const file = await open(chunk.path, "r+");
  await file.write(Uint8Array.of(bytes.readUInt8(position) ^ BIT), 0, 1, position);
  await file.close();
  return chunk.path;
}
