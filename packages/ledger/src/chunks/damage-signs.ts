/** Finds the signs by which `scan.ts` tells a torn write from damage. */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, seqno, type TxId, view, WireError } from "@sealane/wire";
import { getU32 } from "@sealane/wire/codec";
import { checkEntry } from "../entry/decode-entry.js";
import { decodeMaps } from "../entry/decode-maps.js";
import { readFrame } from "../entry/entry-frame.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import { commitNamedIn } from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import {
  ENTRY_BYTES_MIN,
  ENTRY_HEADER_BYTES,
  FLAG_CHUNK_ENDS_BEFORE,
  IV_OFFSET,
  PUBLIC_OFFSET,
  SIZE_OFFSET,
} from "../limits.js";
import { serialisedLeaf } from "../tree/merkle-tree.js";
import { type LedgerFile, WindowReader } from "./ledger-source.js";

/** Disks write at least one sector as a whole. */
export const SECTOR_BYTES = 512;
/** A public value may be full of false frames, so a search reads only short ones on their word. */
const LONE_BYTES_MAX = 65_536;
const NO_ENTRY: TxId = { view: view(0), seqno: seqno(0) };

/** Reads the seqno in the IV of an entry, or another one of its u64 fields. */
export function seqnoIn(bytes: Uint8Array, offset = IV_OFFSET): number {
  return getU32(bytes, offset) + 2 ** 32 * getU32(bytes, offset + 4);
}

/**
 * Whether a crash may have lost one of the sectors with the frame at this offset. A lost sector
 * reads as zeros. Bytes before the frame do not count.
 */
export async function touchesLostSector(file: LedgerFile, offset: number): Promise<boolean> {
  for (let start = offset; start < offset + PUBLIC_OFFSET;) {
    const end = (Math.floor(start / SECTOR_BYTES) + 1) * SECTOR_BYTES;
    if ((await file.read(start, end - start)).every((byte) => byte === 0)) return true;
    start = end;
  }
  return false;
}

/** Copies the bytes, with a header which says that they are one whole entry. */
export function withOwnLength(bytes: Uint8Array): Uint8Array {
  const entry = Uint8Array.from(bytes);
  new DataView(entry.buffer).setUint32(SIZE_OFFSET, entry.length - ENTRY_HEADER_BYTES, true);
  return entry;
}

/**
 * Searches a file from `offset` on for what looks like entries with seqnos above `after`. An entry
 * has its seqno twice, so other bytes hardly ever match.
 */
export async function* entriesAfter(file: LedgerFile, offset: number, after: number): AsyncGenerator<Uint8Array> {
  const reader = new WindowReader(file);
  for (let start = offset; start + ENTRY_BYTES_MIN <= file.size; start++) {
    if (reader.indexOf(start, ENTRY_BYTES_MIN) < 0) await reader.take(start, ENTRY_BYTES_MIN);
    const at = reader.indexOf(start, ENTRY_BYTES_MIN);
    const found = seqnoIn(reader.window, at + IV_OFFSET);
    if (found <= after || found !== seqnoIn(reader.window, at + PUBLIC_OFFSET + 1)) continue;
    const length = unlessMalformed(() => parseEntryHeader(reader.window, at).bytes);
    if (length === undefined || length > file.size - start) continue;
    // The length may be damaged too. It counts only if it leads to the next entry, or to the end.
    const nextIv = start + length + IV_OFFSET;
    const next = reader.peek(nextIv, 8) ?? (await file.read(nextIv, 8));
    const leadsOn = next.length < 8 || seqnoIn(next, 0) === found + 1;
    if (leadsOn || length <= LONE_BYTES_MAX) yield await reader.take(start, length);
    if (leadsOn) start += length - 1;
  }
}

/** @returns the id of a signature entry, and the commit that it names. Each is 0.0 if unknown. */
export function vouchedBy(signature: Uint8Array): { readonly own: TxId; readonly committed: TxId } {
  const frame = unlessMalformed(() => readFrame(signature));
  const committed = frame && unlessMalformed(() => commitNamedIn(decodeMaps(frame.maps, "public"), frame));
  return { own: frame ?? NO_ENTRY, committed: committed ?? NO_ENTRY };
}

/**
 * Compares entries with the leaves that the next signature lists. The GCM tag does not cover the
 * flag "the chunk ends before this entry", and it is also valid in an entry that was rolled back.
 */
export class LeafCheck {
  readonly #suite: CryptoSuite;
  #unsigned: { readonly seqno: number; readonly flags: number; readonly leaf: Uint8Array }[] = [];

  constructor(suite: CryptoSuite) {
    this.#suite = suite;
  }

  /** An entry with that flag, while no signature confirms it. Nothing can have committed it yet. */
  get doubted(): number | undefined {
    const [first] = this.#unsigned;
    return first !== undefined && (first.flags & FLAG_CHUNK_ENDS_BEFORE) !== 0 ? first.seqno : undefined;
  }

  /**
   * @param bytes - The next entry, which decrypts.
   * @returns the first entry that differs from what this one has signed.
   */
  add(bytes: Uint8Array): number | undefined {
    const { seqno: at, flags, leaf, signature } = checkEntry(this.#suite, bytes);
    if (signature !== undefined) {
      const changed = this.#unsigned.find(
        (each) => !equalBytes(serialisedLeaf(signature.tree, each.seqno) ?? each.leaf, each.leaf),
      );
      if (changed !== undefined) return changed.seqno;
      this.#unsigned = [];
    }
    this.#unsigned.push({ seqno: at, flags, leaf });
    return undefined;
  }
}

export function unlessMalformed<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof LedgerError || error instanceof WireError) return undefined;
    throw error;
  }
}
