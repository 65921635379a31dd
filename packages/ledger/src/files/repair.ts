/**
 * Finds out what a crash did to the last chunk, and where to cut it (docs/spec/ledger.md §1.2).
 *
 * A crash can lose everything written since the last fdatasync. The file is then shorter, or some
 * of its sectors were never written and read as zeros. So the first broken entry and all entries
 * after it must be removed. An entry is broken if it
 * - continues beyond the end of the file,
 * - has an invalid frame in such a sector, or
 * - is refused by `isIntact`.
 *
 * A positions table without its header must be removed too. It follows an entry that ends the
 * chunk, or else the next entry would have begun a new chunk.
 *
 * A crash cannot cause any other damage, and it cannot damage an entry up to `durable`. If there is
 * such damage, `scanOpenChunk` throws and the file stays as it is.
 *
 * A bad sector after `durable` looks exactly like one that was never written, although its entries
 * may have been confirmed. So the scan says whether the end is more than an unfinished entry.
 */
import { type LedgerFile, WindowReader } from "../chunks/ledger-source.js";
import { Positions } from "../chunks/positions.js";
import { type EntryHeader, parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES, FLAG_CHUNK_ENDS_AFTER, IV_OFFSET, PUBLIC_OFFSET } from "../limits.js";

/** Disks write at least one sector as a whole. */
const SECTOR_BYTES = 512;

interface OpenChunkScan {
  readonly positions: Positions;
  /** The end of the last whole entry. Everything after it will be removed. */
  readonly end: number;
  /** Whether the last whole entry ends the chunk. */
  readonly ends: boolean;
  /** Whether damage of durable entries would leave the same bytes after `end`. */
  readonly mayBeDamaged: boolean;
}

interface ScanOptions {
  /** The seqno of the first entry in the chunk. */
  readonly first: number;
  /** Entries up to this one are known to be durable. */
  readonly durable: number;
  /** Checks whole entries after `durable`. */
  readonly isIntact: (entry: Uint8Array) => boolean;
}

/** Reads the entries of an open chunk. @throws {LedgerError} `corrupt`. */
export async function scanOpenChunk(
  file: LedgerFile,
  { first, durable, isIntact }: ScanOptions,
): Promise<OpenChunkScan> {
  const reader = new WindowReader(file);
  const positions = new Positions();
  let end = CHUNK_HEADER_BYTES;
  let ends = false;
  let mayBeDamaged = false;
  while (end < file.size && !ends) {
    const seqno = first + positions.count;
    const header = await readFrame(reader, file, end, seqno);
    if (header === "lost" || header === "short") {
      mayBeDamaged = header === "lost" || hasFrameOf(seqno + 1, await reader.take(end, file.size - end));
      break;
    }
    if (header === "invalid") {
      if (await positions.isRemnantIn(file, end)) break;
      throw new LedgerError("corrupt", `${file.name} has no valid entry ${seqno} at offset ${end}`);
    }
    mayBeDamaged = seqno > durable && !isIntact(await reader.take(end, header.bytes));
    if (mayBeDamaged) break;
    positions.push(end);
    end += header.bytes;
    ends = (header.flags & FLAG_CHUNK_ENDS_AFTER) !== 0;
  }
  if (ends && !(await positions.isRemnantIn(file, end)))
    throw new LedgerError("corrupt", `${file.name} continues at offset ${end}, after an entry that ends the chunk`);
  const last = first + positions.count - 1;
  if (last < durable) {
    throw new LedgerError(
      "corrupt",
      `${file.name} ends after entry ${last}, at offset ${end}, but entry ${durable} was durable`,
    );
  }
  return { positions, end, ends, mayBeDamaged };
}

/** An entry with a damaged length seems to be cut short, but the next entry lies within it. */
function hasFrameOf(seqno: number, bytes: Uint8Array): boolean {
  for (let start = 0; start + PUBLIC_OFFSET <= bytes.length; start++) {
    const isCandidate = bytes[start + IV_OFFSET] === seqno % 256 && bytes[start] === bytes[0];
    if (isCandidate && seqnoIn(bytes.subarray(start)) === BigInt(seqno)) return true;
  }
  return false;
}

function seqnoIn(frame: Uint8Array): bigint {
  return new DataView(frame.buffer, frame.byteOffset, frame.byteLength).getBigUint64(IV_OFFSET, true);
}

async function readFrame(
  reader: WindowReader,
  file: LedgerFile,
  offset: number,
  seqno: number,
): Promise<EntryHeader | "short" | "lost" | "invalid"> {
  if (file.size - offset < PUBLIC_OFFSET) return "short";
  const frame = await reader.take(offset, PUBLIC_OFFSET);
  try {
    const header = parseEntryHeader(frame);
    if (header.bytes > file.size - offset) return "short";
    if (seqnoIn(frame) === BigInt(seqno)) return header;
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
  }
  return (await touchesLostSector(reader, file, offset)) ? "lost" : "invalid";
}

/**
 * Whether a crash lost one of the sectors that contain the frame. A lost sector reads as zeros.
 * Bytes before the frame do not count.
 */
async function touchesLostSector(reader: WindowReader, file: LedgerFile, offset: number): Promise<boolean> {
  for (let start = offset; start < offset + PUBLIC_OFFSET; ) {
    const sectorEnd = (Math.floor(start / SECTOR_BYTES) + 1) * SECTOR_BYTES;
    const stop = Math.min(sectorEnd, file.size);
    const sector = await reader.take(start, stop - start);
    if (sector.every((byte) => byte === 0)) return true;
    start = sectorEnd;
  }
  return false;
}
