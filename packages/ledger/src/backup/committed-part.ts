/** Finds the committed entries in the ledger of a node, also while the node writes to it. */

import { errorCode } from "@sealane/wire";
import { type ChunkFile, entriesFrom, orderChunks, tableOffsetIn } from "../chunks/chunk-walk.js";
import { type LedgerFile, type LedgerSource, WindowReader } from "../chunks/ledger-source.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES, ENTRY_HEADER_BYTES } from "../limits.js";
import type { LedgerVerified, VerifyResult } from "../verify/verification.js";
import type { Stretch } from "./place.js";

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
  for (const chunk of orderChunks(await source.files())) {
    const { name, first, last, committed, file } = chunk;
    if (committed && last !== undefined) {
      chunks.push({ name, first, last, file });
      continue;
    }
    // If other chunks follow, the node is about to rename this one. The next run finds them.
    return { chunks, tail: first > committedSeqno ? undefined : await firstEntries(chunk, committedSeqno) };
  }
  return { chunks, tail: undefined };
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
 * Makes an open chunk of the first entries of a chunk.
 * @param to - The last entry to take. If the chunk ends before, all its entries are taken.
 * @throws {LedgerError} `truncated`, and the errors of `parseEntryHeader`.
 */
export async function firstEntries({ file, name, first }: ChunkFile, to: number): Promise<FixedPart> {
  const reader = new WindowReader(file);
  const table = tableOffsetIn(await reader.take(0, CHUNK_HEADER_BYTES));
  const limit = table === 0 ? file.size : table;
  let end = CHUNK_HEADER_BYTES;
  let last = first - 1;
  while (last < to && end < limit) {
    end += parseEntryHeader(await reader.take(end, ENTRY_HEADER_BYTES)).bytes;
    last++;
  }
  if (end > limit) throw new LedgerError("truncated", `entry ${last} of ${name} is cut short`);
  return { name, first, last, file: openChunk(file, end) };
}

/** The file up to `end`, with the header of an open chunk. */
function openChunk({ name, ...file }: LedgerFile, end: number): LedgerFile {
  return {
    name,
    size: end,
    async read(offset, length) {
      const bytes = await file.read(offset, Math.min(length, end - offset));
      if (offset >= CHUNK_HEADER_BYTES) return bytes;
      // The node may finish the chunk meanwhile.
      const copy = bytes.slice();
      copy.fill(0, 0, CHUNK_HEADER_BYTES - offset);
      return copy;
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
