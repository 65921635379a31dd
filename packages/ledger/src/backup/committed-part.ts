/** Finds the committed entries in the ledger of a node, also while the node writes to it. */

import { errorCode } from "@sealane/wire";
import { setU32 } from "@sealane/wire/codec";
import { committedChunkName, openChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks, tableOffsetIn } from "../chunks/chunk-walk.js";
import { type LedgerFile, type LedgerSource, WindowReader } from "../chunks/ledger-source.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import {
  CHUNK_HEADER_BYTES,
  ENTRY_HEADER_BYTES,
  FLAG_CHUNK_ENDS_AFTER,
  FLAG_CHUNK_ENDS_BEFORE,
  POSITION_BYTES,
} from "../limits.js";
import type { LedgerVerified, VerifyResult } from "../verify/verification.js";
import { renamed, type Stretch } from "./place.js";

const ATTEMPTS = 5;

/** A part of a ledger that no longer changes. */
export interface FixedPart extends Stretch {
  readonly file: LedgerFile;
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
 * @throws {LedgerError} `bad-file-name`, `corrupt`, and the errors of `parseEntryHeader`.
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
    if (first > committedSeqno) {
      // An entry that is not committed may be the only reason why the chunk before it is finished.
      const previous = found[index - 1];
      if (previous === undefined || !(await mayEndPrevious(file))) break;
      const part = await firstEntries(previous, first - 1);
      if (part.endsChunk) break;
      const tail = { ...part, file: renamed(part.file, openChunkName(part.first)) };
      return { chunks: chunks.slice(0, -1), tail };
    }
    const part = await firstEntries(chunk, committedSeqno);
    const isFollowed = found[index + 1]?.first === part.last + 1 && part.last < committedSeqno;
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
  let last = chunk.first - 1;
  try {
    for await (const { seqno } of entriesFrom({ files: async () => [chunk.file] }, chunk.first)) last = seqno;
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error;
  }
  return last;
}

/**
 * Makes a valid chunk of the first entries of a chunk. It is an open one, unless the last of these
 * entries ends its chunk.
 * @param to - The last entry to take. If the chunk ends before, all its entries are taken.
 * @throws {LedgerError} `truncated`, and the errors of `parseEntryHeader`.
 */
export async function firstEntries(
  { file, name, first }: ChunkFile,
  to: number,
): Promise<FixedPart & { readonly endsChunk: boolean }> {
  const reader = new WindowReader(file);
  const table = tableOffsetIn(await reader.take(0, CHUNK_HEADER_BYTES));
  const limit = table === 0 ? file.size : table;
  const offsets: number[] = [];
  let end = CHUNK_HEADER_BYTES;
  let endsChunk = false;
  while (first + offsets.length <= to && end < limit) {
    const { bytes, flags } = parseEntryHeader(await reader.take(end, ENTRY_HEADER_BYTES));
    offsets.push(end);
    end += bytes;
    endsChunk = (flags & FLAG_CHUNK_ENDS_AFTER) !== 0;
  }
  const last = first + offsets.length - 1;
  if (end > limit) throw new LedgerError("truncated", `entry ${last} of ${name} is cut short`);
  return { name, first, last, endsChunk, file: chunkOf(file, end, endsChunk ? offsets : []) };
}

/**
 * The entries of a file up to `end`, as a chunk. The header and the table do not come from the
 * file, because the node may finish the chunk meanwhile, or was killed while it did.
 * @param offsets - The positions table. An open chunk has none.
 */
function chunkOf(file: LedgerFile, end: number, offsets: readonly number[]): LedgerFile {
  const header = new Uint8Array(CHUNK_HEADER_BYTES);
  if (offsets.length > 0) new DataView(header.buffer).setBigUint64(0, BigInt(end), true);
  const table = new Uint8Array(offsets.length * POSITION_BYTES);
  for (const [index, offset] of offsets.entries()) setU32(table, index * POSITION_BYTES, offset);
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

/** Runs `work` again when a node or another run removes or renames a file that it is reading. */
export async function againIfGone<T>(work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if (errorCode(error) !== "ENOENT" || attempt === ATTEMPTS) throw error;
    }
  }
}

/** @throws {LedgerError} what the verifier has found, after the words `bad`. */
export function accepted(result: VerifyResult, bad = "the ledger is not valid"): LedgerVerified {
  if (result.ok) return result;
  const { at, code, message } = result;
  throw new LedgerError(code, `${bad}: ${at.file === "" ? "" : `${at.file}, entry ${at.seqno}: `}${message}`);
}
