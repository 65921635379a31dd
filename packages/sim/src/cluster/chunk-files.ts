/**
 * Cuts the entries of a simulated disk into the files that a real node has (docs/spec/ledger.md
 * §1). So the real code for backups, witnesses and verifiers can read them.
 */
import { FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE, parseEntryHeader } from "@sealane/ledger/append";
import { concatBytes } from "@sealane/wire";
import { LEDGER_HEADER_BYTES } from "./stored-ledger.js";

/** The positions table has one u32 for each entry. */
const POSITION_BYTES = 4;

export interface Chunk {
  readonly first: number;
  readonly last: number;
  readonly entries: readonly Uint8Array[];
  /** The chunk is finished, and all its entries are committed. */
  readonly isCommitted: boolean;
}

/**
 * The last chunk has all entries that follow the committed chunks.
 * @param first - The seqno of the first entry.
 */
export function chunksOf(first: number, entries: readonly Uint8Array[], committed: number): Chunk[] {
  const chunks: Chunk[] = [];
  let start = 0;
  const end = (count: number, isCommitted: boolean): void => {
    if (count > start)
      chunks.push({ first: first + start, last: first + count - 1, entries: entries.slice(start, count), isCommitted });
    start = count;
  };
  for (const [index, entry] of entries.slice(0, Math.max(0, committed - first + 1)).entries()) {
    const { flags } = parseEntryHeader(entry);
    if ((flags & FLAG_CHUNK_ENDS_BEFORE) !== 0) end(index, true);
    if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0) end(index + 1, true);
  }
  end(entries.length, false);
  return chunks;
}

export function chunkFile({ first, last, entries, isCommitted }: Chunk): readonly [name: string, bytes: Uint8Array] {
  const header = new Uint8Array(LEDGER_HEADER_BYTES);
  if (!isCommitted) return [`ledger_${first}`, concatBytes(header, ...entries)];
  const table = new DataView(new ArrayBuffer(POSITION_BYTES * entries.length));
  let offset = LEDGER_HEADER_BYTES;
  for (const [index, { length }] of entries.entries()) {
    table.setUint32(POSITION_BYTES * index, offset, true);
    offset += length;
  }
  new DataView(header.buffer).setBigUint64(0, BigInt(offset), true);
  return [`ledger_${first}-${last}.committed`, concatBytes(header, ...entries, new Uint8Array(table.buffer))];
}
