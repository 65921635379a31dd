/** Compares files by their bytes, because equal names do not prove equal entries. */
import { equalBytes } from "@sealane/wire";
import { tableOffsetOf } from "../chunks/chunk-cursor.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";

const PIECE_BYTES = 1024 * 1024;

/** Whether two files have the same bytes. */
export async function isCopy(left: LedgerFile, right: LedgerFile): Promise<boolean> {
  return left.size === right.size && agree(left, right, 0, left.size);
}

/**
 * Whether a chunk has all entries of another one, which starts with the same seqno. The headers do
 * not count, because only a finished chunk has the offset of its table there.
 */
export async function hasEntriesOf(whole: LedgerFile, part: LedgerFile): Promise<boolean> {
  const end = await endOfEntries(part);
  return end <= (await endOfEntries(whole)) && agree(whole, part, CHUNK_HEADER_BYTES, end);
}

async function endOfEntries(file: LedgerFile): Promise<number> {
  if (file.size <= CHUNK_HEADER_BYTES) return CHUNK_HEADER_BYTES;
  const table = await tableOffsetOf(file);
  return table === 0 ? file.size : Math.min(table, file.size);
}

async function agree(left: LedgerFile, right: LedgerFile, start: number, end: number): Promise<boolean> {
  for (let offset = start; offset < end; offset += PIECE_BYTES) {
    const length = Math.min(PIECE_BYTES, end - offset);
    if (!equalBytes(await left.read(offset, length), await right.read(offset, length))) return false;
  }
  return true;
}

/** @returns a file of `left` that is also among `right`, under any name or through any link. */
export async function sharedFile(
  left: readonly LedgerFile[],
  right: readonly LedgerFile[],
): Promise<LedgerFile | undefined> {
  const places = new Set<string | undefined>();
  for (const file of right) places.add(await file.locate?.());
  places.delete(undefined);
  for (const file of left) if (places.size > 0 && places.has(await file.locate?.())) return file;
  return undefined;
}
