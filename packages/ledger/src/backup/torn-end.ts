/**
 * Finds where a power failure has torn the open chunk of a node (docs/spec/ledger.md §1.2). Sectors
 * that were not synced then read as zeros. A node finds them with its secrets. This needs none, so
 * it takes an entry for torn only if no whole entry can have such zeros.
 */
import { type ChunkFile, orderChunks, tableOffsetIn } from "../chunks/chunk-walk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
import { scanOpenChunk } from "../files/repair.js";
import { CHUNK_HEADER_BYTES, IV_OFFSET, PUBLIC_LENGTH_OFFSET, PUBLIC_OFFSET } from "../limits.js";

/** Neither a ciphertext nor a signature has this many zeros in a row. A public value may. */
const ZEROS_MIN = 128;

/** @returns the chunk up to its first torn entry, or undefined if it has no lost sector. */
export async function beforeLostSector({ file, first }: ChunkFile): Promise<LedgerFile | undefined> {
  const isIntact = (entry: Uint8Array): boolean => !hasZeros(entry);
  const scan = await scanOpenChunk(file, { first, durable: 0, isIntact }).catch((error: unknown) => {
    // No power failure leaves such a file. The caller reads it, and says what is wrong.
    if (!(error instanceof LedgerError)) throw error;
  });
  if (scan === undefined || scan.ends || scan.end >= file.size) return undefined;
  const { end } = scan;
  if (!scan.mayBeDamaged && (await scan.positions.isRemnantIn(file, end))) return undefined;
  // An entry that is only cut short has lost no sector, and every reader stops before it.
  if (!scan.mayBeDamaged && (await isCutShort(file, end, first + scan.positions.count))) return undefined;
  return {
    name: file.name,
    size: end,
    read: (offset, length) => file.read(offset, Math.max(0, Math.min(length, end - offset))),
  };
}

/** @returns the name of the open chunk, if it has bytes that may hide entries from its readers. */
export async function unreadableEnd(ledger: LedgerSource): Promise<string | undefined> {
  const final = orderChunks(await ledger.files()).at(-1);
  if (final === undefined || !(await isOpen(final))) return undefined;
  try {
    const scan = await scanOpenChunk(final.file, { first: final.first, durable: 0, isIntact: () => true });
    return scan.mayBeDamaged ? final.name : undefined;
  } catch (error) {
    if (error instanceof LedgerError) return final.name;
    throw error;
  }
}

export async function isOpen({ file, last }: ChunkFile): Promise<boolean> {
  return last === undefined && tableOffsetIn(await file.read(0, CHUNK_HEADER_BYTES)) === 0;
}

async function isCutShort(file: LedgerFile, offset: number, seqno: number): Promise<boolean> {
  const frame = await file.read(offset, PUBLIC_OFFSET);
  if (frame.length < PUBLIC_OFFSET) return frame[0] !== 0;
  return new DataView(frame.buffer, frame.byteOffset).getBigUint64(IV_OFFSET, true) === BigInt(seqno) && frame[0] !== 0;
}

function hasZeros(entry: Uint8Array): boolean {
  const publicBytes = new DataView(entry.buffer, entry.byteOffset).getUint32(PUBLIC_LENGTH_OFFSET, true);
  let run = 0;
  for (const byte of isSignatureEntry(entry) ? entry : entry.subarray(PUBLIC_OFFSET + publicBytes)) {
    run = byte === 0 ? run + 1 : 0;
    if (run === ZEROS_MIN) return true;
  }
  return false;
}
