/** Finds the committed entries in the ledger of a node, also while the node writes to it. */

import { ChunkCursor, tableOffsetOf } from "../chunks/chunk-cursor.js";
import { type ChunkFile, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import {
  CHUNK_HEADER_BYTES,
  ENTRY_HEADER_BYTES,
  FLAG_CHUNK_ENDS_AFTER,
  FLAG_CHUNK_ENDS_BEFORE,
  FLAGS_OFFSET,
} from "../limits.js";
import { committedChunkName, openChunkName } from "../names.js";
import type { LedgerVerified, VerifyResult } from "../verify/verification.js";
import { renamed, type Stretch } from "./place.js";

/** A part of a ledger that no longer changes. */
export interface FixedPart extends Stretch {
  readonly file: LedgerFile;
}

interface ChunkPart extends FixedPart {
  /** Whether the last entry has the flag that ends its chunk. */
  readonly endsChunk: boolean;
}

export interface CommittedPart {
  /** Oldest first. */
  readonly chunks: readonly FixedPart[];
  /** The committed entries of the next chunk, if there are any, in the form of an open chunk. */
  readonly tail: FixedPart | undefined;
}

/**
 * @param committedSeqno - A signature that is known to be committed. The node may know of later
 * ones.
 * @throws {LedgerError} `bad-file-name`, `corrupt`, and the errors of `entriesBefore`.
 */
export async function committedPart(source: LedgerSource, committedSeqno: number): Promise<CommittedPart> {
  const chunks: FixedPart[] = [];
  const found = orderChunks(await source.files());
  for (const [index, chunk] of found.entries()) {
    const { name, first, last, committed, file } = chunk;
    if (committed && last !== undefined) {
      chunks.push({ name, first, last, file });
      continue;
    }
    // The caller notices if an empty last chunk should have committed entries.
    if (first > committedSeqno || (file.size <= CHUNK_HEADER_BYTES && index === found.length - 1)) {
      // An entry that is not committed may be the only reason why the chunk before it is finished.
      const previous = found[index - 1];
      if (previous === undefined || !(await mayEndPrevious(file))) break;
      const part = await entriesBefore(previous, chunk);
      if (part.endsChunk) break;
      const tail = { ...part, file: renamed(part.file, openChunkName(part.first)) };
      return { chunks: chunks.slice(0, -1), tail };
    }
    const part = await firstEntries(chunk, committedSeqno);
    const isFollowed = part.last < committedSeqno && index + 1 < found.length;
    if (!part.endsChunk && !isFollowed) return { chunks, tail: part };
    // The whole chunk is committed. The node is about to rename it, or was killed before it could.
    const newName = committedChunkName(first, part.last);
    chunks.push({ name: newName, first, last: part.last, file: renamed(isFollowed ? file : part.file, newName) });
  }
  return { chunks, tail: undefined };
}

/** Whether the first entry of a chunk ends the chunk before it, or cannot be read yet. */
async function mayEndPrevious(file: LedgerFile): Promise<boolean> {
  try {
    const { flags } = parseEntryHeader(await file.read(CHUNK_HEADER_BYTES, ENTRY_HEADER_BYTES));
    return (flags & FLAG_CHUNK_ENDS_BEFORE) !== 0;
  } catch (error) {
    if (error instanceof LedgerError) return true;
    throw error;
  }
}

/**
 * Finds the last entry in the files of a node, committed or not. It verifies nothing, and stops at
 * the first bytes that are not an entry.
 * @returns The seqno of that entry, or 0 if the files hold no entry.
 * @throws {LedgerError} `bad-file-name`, `corrupt`.
 */
export async function lastWritten(source: LedgerSource): Promise<number> {
  const chunk = orderChunks(await source.files()).at(-1);
  if (chunk === undefined) return 0;
  if (chunk.last !== undefined) return chunk.last;
  const cursor = new ChunkCursor(chunk.file, 0, true);
  try {
    while ((cursor.peek() ?? (await cursor.next())) !== undefined);
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error; // A rollback has cut the file meanwhile.
  }
  return chunk.first + cursor.positions.count - 1;
}

/**
 * Makes a valid chunk of the first entries of a chunk. It is an open one, unless the last of these
 * entries ends its chunk.
 * @param to - The last entry to take. If the chunk ends before, all its entries are taken.
 * @throws {LedgerError} `truncated`, `bad-positions`, `bad-file-name`, and the errors of
 * `parseEntryHeader`.
 */
export async function firstEntries({ file, name, first, last: named }: ChunkFile, to: number): Promise<ChunkPart> {
  const tableOffset = await tableOffsetOf(file);
  if (tableOffset === 0 && named !== undefined)
    throw new LedgerError("bad-file-name", `${name} is an open chunk, but has the name of a finished one`);
  const cursor = new ChunkCursor(file, tableOffset, true);
  const { positions } = cursor;
  let endsChunk = false;
  while (first + positions.count <= to) {
    const entry = cursor.peek() ?? (await cursor.next());
    if (entry === undefined) break;
    endsChunk = ((entry[FLAGS_OFFSET] ?? 0) & FLAG_CHUNK_ENDS_AFTER) !== 0;
  }
  cursor.requireReadable();
  const { offset: end, stop } = cursor;
  const last = first + positions.count - 1;
  if (stop === "short") throw new LedgerError("truncated", `entry ${last + 1} of ${name} is cut short`);
  if (tableOffset !== 0 && (last < to || end === tableOffset) && !(await positions.isTableOf(file, tableOffset)))
    throw new LedgerError("bad-positions", `the positions table of ${name} does not fit its entries`);
  return { name, first, last, endsChunk, file: chunkOf(file, end, endsChunk ? positions.encode() : new Uint8Array()) };
}

/** All entries of a chunk. @throws {LedgerError} `gap`, and the errors of `firstEntries`. */
export async function entriesBefore(chunk: ChunkFile, next: ChunkFile): Promise<ChunkPart> {
  const part = await firstEntries(chunk, Number.POSITIVE_INFINITY);
  if (part.last + 1 !== next.first) throw new LedgerError("gap", `${next.name} does not follow entry ${part.last}`);
  return part;
}

/**
 * The entries of a file up to `end`, as a chunk. The header and the table do not come from the
 * file, because the node may finish the chunk meanwhile, or was killed while it did.
 * @param table - Empty for an open chunk.
 */
function chunkOf(file: LedgerFile, end: number, table: Uint8Array): LedgerFile {
  const header = new Uint8Array(CHUNK_HEADER_BYTES);
  if (table.length > 0) new DataView(header.buffer).setBigUint64(0, BigInt(end), true);
  return {
    name: file.name,
    size: end + table.length,
    async read(offset, length) {
      const stop = offset + length;
      const entries = offset < end ? await file.read(offset, Math.min(stop, end) - offset) : new Uint8Array();
      // If the file has become shorter, the result is short too.
      const rest = table.subarray(Math.max(offset - end, 0), offset + entries.length < end ? 0 : stop - end);
      if (offset >= CHUNK_HEADER_BYTES && rest.length === 0) return entries;
      const bytes = new Uint8Array(entries.length + rest.length);
      bytes.set(entries);
      bytes.set(header.subarray(offset, offset + entries.length));
      bytes.set(rest, entries.length);
      return bytes;
    },
  };
}

/** @throws {LedgerError} what the verifier has found, after the words `bad`. */
export function accepted(result: VerifyResult, bad = "the ledger is not valid"): LedgerVerified {
  if (result.ok) return result;
  const { at, code, message } = result;
  throw new LedgerError(code, `${bad}: ${at.file === "" ? "" : `${at.file}, entry ${at.seqno}: `}${message}`);
}
