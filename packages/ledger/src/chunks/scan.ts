/**
 * The one scan that says where a ledger ends, and why (docs/spec/ledger.md §1.8). It reads the tail
 * of the ledger, which is the chunks whose names have no last entry yet.
 *
 * A crash can lose everything since the last fdatasync. The last file is then shorter, or some of
 * its sectors read as zeros. But a bad sector looks just like one that was never written. So the
 * scan stops at the first entry that is not intact, and then looks for evidence that this entry was
 * durable or committed. With evidence the end is a hole, and without it the end is unfinished.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { seqno, type TxId, view } from "@sealane/wire";
import { getU32 } from "@sealane/wire/codec";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
import {
  CHUNK_HEADER_BYTES,
  FLAG_CHUNK_ENDS_AFTER,
  FLAG_CHUNK_ENDS_BEFORE,
  FLAGS_OFFSET,
  POSITION_BYTES,
  PUBLIC_OFFSET,
} from "../limits.js";
import { type ChunkName, openChunkName } from "../names.js";
import { ChunkCursor, tableOffsetOf } from "./chunk-cursor.js";
import type { ChunkFile } from "./chunk-walk.js";
import { entriesAfter, LeafCheck, seqnoIn, touchesLostSector, vouchedBy, withOwnLength } from "./damage-signs.js";
import type { LedgerFile } from "./ledger-source.js";
import type { Positions } from "./positions.js";

/** How a ledger ends. The fourth verdict is a `LedgerError` with the code `corrupt`. */
export type LedgerEnd = { readonly type: "whole" } | UnfinishedEnd | Hole;

/** A crash leaves such an end, and nothing shows that it was ever durable or committed. */
export interface UnfinishedEnd {
  readonly type: "unfinished";
  readonly file: string;
  /** The seqno of the last intact entry. */
  readonly after: number;
  /** Whether damage of durable entries could leave the same bytes. */
  readonly mayBeDamaged: boolean;
}

/** Something is unreadable or missing, although it was durable or committed. */
export interface Hole {
  readonly type: "hole";
  readonly file: string;
  /** The seqno of the last intact entry before the hole. */
  readonly after: number;
  /**
   * The last entry that the evidence vouches for. If its view is not known, this has an earlier
   * one. It is not beyond `after` if only a header or a table is known to be damaged.
   */
  readonly through: TxId;
}

export interface ScanOptions {
  /** The entries up to this one are known to have been durable. */
  readonly durable: number;
  /** Judges an entry that has a valid frame. */
  readonly isIntact: (entry: Uint8Array) => boolean;
  /** The scan checks only the frames of the entries before this one. Default 0. */
  readonly checkedFrom?: number;
  /** Give this if `isIntact` decrypts. The scan then also checks the bits that no tag covers. */
  readonly suite?: CryptoSuite | undefined;
  /** A missing file before or within the tail is a hole, and no error. */
  readonly takesGap?: boolean;
}

/** The intact entries at the start of a chunk. */
export interface ScannedChunk extends ChunkFile {
  readonly positions: Positions;
  /** The offset after the last of them. */
  readonly end: number;
  /** Whether the last of them has the flag that ends its chunk. */
  readonly endsChunk: boolean;
  /** The seqno of the last signature among them. */
  readonly signed: number | undefined;
  readonly tableOffset: number;
  readonly rest: Rest;
}

/**
 * What follows the intact entries of a chunk:
 * - `table`: its positions table, or what a crash has left of that.
 * - `short`: the beginning of an entry that was never written in full.
 * - `torn`: an entry that a crash has torn, or that was damaged later.
 * - `invalid`: bytes that no crash leaves.
 */
type Rest = "nothing" | "table" | "short" | "torn" | "invalid";

export interface ScannedTail {
  /** The chunks up to the one in which the intact entries end. */
  readonly chunks: readonly ScannedChunk[];
  readonly end: LedgerEnd;
}

/**
 * @param tail - In order. It may be empty.
 * @param before - The last entry before the tail. It counts only if the tail is empty, or with
 * `takesGap`.
 * @throws {LedgerError} `corrupt` if a file does not follow the one before it.
 */
export async function scanTail(tail: readonly ChunkFile[], before: number, options: ScanOptions): Promise<ScannedTail> {
  const chunks: ScannedChunk[] = [];
  let after = before;
  for (const [index, chunk] of tail.entries()) {
    const previous = chunks.at(-1);
    const lastMissing = chunk.first - 1;
    if (options.takesGap && lastMissing > after) return { chunks, end: missingAfter(after, lastMissing, options) };
    if (previous !== undefined && lastMissing !== after) throw notFollowing(chunk, previous.name, after);
    const scanned = await scanChunk(chunk, options);
    chunks.push(scanned);
    after = chunk.first + scanned.positions.count - 1;
    const isFinished =
      scanned.end === scanned.tableOffset && (await scanned.positions.isTableOf(chunk.file, scanned.end));
    if (!isFinished) return { chunks, end: await judge(scanned, tail.slice(index + 1), options) };
  }
  return { chunks, end: options.durable <= after ? { type: "whole" } : missingAfter(after, 0, options) };
}

function missingAfter(after: number, lastMissing: number, { durable }: ScanOptions): Hole {
  const through = { view: view(0), seqno: seqno(Math.max(lastMissing, durable)) };
  return { type: "hole", file: openChunkName(after + 1), after, through };
}

/** Whether confirmed writes may be in the part of the ledger that cannot be read. */
export function mayLackEntries(end: LedgerEnd): boolean {
  return end.type === "hole" || (end.type === "unfinished" && end.mayBeDamaged);
}

/** Says what is wrong, as the first part of a message. */
export function describeHole({ file, after, through }: Hole): string {
  if (through.seqno <= after) return `${file} has a damaged header or positions table`;
  return `${file} is damaged or missing after entry ${after}, but entry ${through.seqno} was durable`;
}

export function notFollowing({ name, first }: ChunkName, previous: string, last: number): LedgerError {
  const missing = `. The file with the entries ${last + 1} to ${first - 1} is missing. \`sealane ledger repair\` fetches it from another node or a backup`;
  const what = `${name} does not follow ${previous}, which ends with entry ${last}`;
  return new LedgerError("corrupt", what + (first > last + 1 ? missing : ""));
}

async function scanChunk(chunk: ChunkFile, options: ScanOptions): Promise<ScannedChunk> {
  const { file, first } = chunk;
  const { isIntact, checkedFrom = 0, suite } = options;
  const tableOffset = await tableOffsetOf(file);
  // The header may be what is damaged, so it does not decide where the entries end.
  const cursor = new ChunkCursor(file, 0);
  const leaves = suite && new LeafCheck(suite);
  const signatures: number[] = [];
  const stopAt = (at: number, rest: Rest, endsChunk = false): ScannedChunk => {
    if (leaves?.doubted !== undefined && leaves.doubted < at) return stopAt(leaves.doubted, "torn");
    if (at < first + cursor.positions.count) cursor.keep(at - first);
    const signed = signatures.findLast((each) => each < at);
    return { ...chunk, positions: cursor.positions, end: cursor.offset, endsChunk, signed, tableOffset, rest };
  };
  for (let at = first; ; at++) {
    const offset = cursor.offset;
    const entry = cursor.peek() ?? (await cursor.next());
    if (entry === undefined) return stopAt(at, await restAt(cursor, file, at, options));
    const flags = entry[FLAGS_OFFSET] ?? 0;
    if (seqnoIn(entry) !== at || (at > first && (flags & FLAG_CHUNK_ENDS_BEFORE) !== 0))
      return stopAt(at, (await touchesLostSector(file, offset)) ? "torn" : "invalid");
    if (at >= checkedFrom) {
      if (!isIntact(entry)) return stopAt(at, "torn");
      const changed = leaves?.add(entry);
      if (changed !== undefined) return stopAt(changed, "invalid");
    }
    if (isSignatureEntry(entry)) signatures.push(at);
    if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0)
      return stopAt(at + 1, (await cursor.positions.isRemnantIn(file, cursor.offset)) ? "table" : "invalid", true);
  }
}

/** Judges the bytes at which the cursor has stopped. Entry `at` should begin there. */
async function restAt(
  { offset, stop }: ChunkCursor,
  file: LedgerFile,
  at: number,
  options: ScanOptions,
): Promise<Rest> {
  if (stop === "end") return "nothing";
  const frame = await file.read(offset, PUBLIC_OFFSET);
  // A table begins with the offset 8. Zeros in its place may be a small entry in a bad sector.
  if (stop === "table" && frame[0] !== 0) return "table";
  if (frame.length < PUBLIC_OFFSET) return "short";
  if (stop !== "short") return stop === "table" || (await touchesLostSector(file, offset)) ? "torn" : "invalid";
  // An entry with a damaged length seems to be cut short too. But then it is all there.
  const bytes = await file.read(offset, file.size - offset);
  const isAllThere =
    isSignatureEntry(bytes) || // It ends with its public domain.
    (await entriesAfter(file, offset, at).next()).done === false ||
    (options.suite !== undefined && options.isIntact(withOwnLength(bytes)));
  return isAllThere || seqnoIn(frame) !== at ? "torn" : "short";
}

/** Judges the first chunk that is not finished. */
async function judge(chunk: ScannedChunk, later: readonly ChunkFile[], options: ScanOptions): Promise<LedgerEnd> {
  const { name: file, first, positions, end, endsChunk, tableOffset, rest } = chunk;
  const after = first + positions.count - 1;
  const isOpen = tableOffset === 0 && later.length === 0;
  if (isOpen && rest === "nothing" && positions.count > 0 && options.durable <= after) return { type: "whole" };

  const isEntryInvalid = rest === "invalid" && !endsChunk && end !== tableOffset;
  let vouched = Math.max(options.durable, isEntryInvalid ? after + 1 : 0);
  const known: TxId[] = [];
  for (const each of [chunk, ...later]) {
    vouched = Math.max(vouched, await lastSynced(each, each !== chunk));
    for await (const entry of entriesAfter(each.file, each === chunk ? end + 1 : 0, after)) {
      if (!isSignatureEntry(entry) || !options.isIntact(entry)) continue;
      // The signature itself shows nothing, because one torn write may hold it and the damage.
      const { own, committed } = vouchedBy(entry);
      known.push(own, committed);
      vouched = Math.max(vouched, committed.seqno);
    }
  }
  if (isOpen && rest !== "invalid" && vouched <= after)
    return { type: "unfinished", file, after, mayBeDamaged: rest === "torn" };
  const latest = known.reduce((most, id) => (id.seqno <= vouched ? Math.max(most, id.view) : most), 0);
  return { type: "hole", file, after, through: { view: view(latest), seqno: seqno(vouched) } };
}

/**
 * A node syncs all entries of a chunk before its header names the table, and before the next chunk
 * begins. @returns the last entry of which this file shows that, or 0.
 */
async function lastSynced({ file, first }: ChunkFile, hasPrevious: boolean): Promise<number> {
  const tableOffset = await tableOffsetOf(file);
  const count = (file.size - tableOffset) / POSITION_BYTES;
  const fits = tableOffset > CHUNK_HEADER_BYTES && count > 0 && Number.isInteger(count);
  if (fits && getU32(await file.read(tableOffset, POSITION_BYTES), 0) === CHUNK_HEADER_BYTES) return first + count - 1;
  return hasPrevious ? first - 1 : 0;
}
