/** Reads committed chunks wherever they are kept: in a ledger, an archive or a backup. */
import type { CryptoSuite } from "@sealane/crypto";
import { getU32 } from "@sealane/wire/codec";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES, POSITION_BYTES } from "../limits.js";
import { chunkNamed } from "../names.js";
import { ChunkEntries } from "./chunk-entries.js";
import { EarlierChunk, type Leaf } from "./earlier-chunk.js";
import type { LedgerFile } from "./ledger-source.js";

/** The most positions that one read takes from the table. */
const ENTRIES_MAX = 16_384;
/** A check lets other work run after this many entries, or bytes. Both take about a millisecond. */
export const BURST_ENTRIES = 128;
export const BURST_BYTES = 256 * 1024;

export interface FinishedChunk {
  /** Without a folder, such as `ledger_1-20.committed`. */
  readonly name: string;
  readonly first: number;
  readonly last: number;
  readonly file: LedgerFile;
}

/** @returns undefined unless the file has the name of a committed chunk. */
export function finishedChunk(file: LedgerFile): FinishedChunk | undefined {
  const parsed = chunkNamed(file.name.slice(file.name.lastIndexOf("/") + 1));
  if (!parsed?.committed || parsed.last === undefined) return undefined;
  return { name: parsed.name, first: parsed.first, last: parsed.last, file };
}

/**
 * Reads the entries from `from` to `to`, as far as this chunk has them and they fit into
 * `bytesMax`, but at least one. It does not check them.
 * @throws {LedgerError} `bad-positions`.
 */
export async function readChunk(
  { name, first, last, file }: FinishedChunk,
  from: number,
  to: number,
  bytesMax: number,
): Promise<Uint8Array[]> {
  const invalid = () =>
    new LedgerError("bad-positions", `the positions table of ${name} is invalid near entry ${from}`);
  const tableOffset = file.size - (last - first + 1) * POSITION_BYTES;
  if (tableOffset <= CHUNK_HEADER_BYTES) throw invalid();
  const count = Math.min(to, last, from + ENTRIES_MAX - 1) - from + 1;
  // An entry ends where the next one starts, and the last one where the table does.
  const listed = Math.min(count + 1, last - from + 1);
  const table = await file.read(tableOffset + (from - first) * POSITION_BYTES, listed * POSITION_BYTES);
  if (table.length < listed * POSITION_BYTES) throw invalid();
  const offsetOf = (index: number): number => (index < listed ? getU32(table, index * POSITION_BYTES) : tableOffset);
  const follows = (index: number): boolean =>
    offsetOf(index) < offsetOf(index + 1) && offsetOf(index + 1) <= tableOffset;
  const start = offsetOf(0);
  if (start < CHUNK_HEADER_BYTES || !follows(0)) throw invalid();
  let kept = 1;
  while (kept < count && follows(kept) && offsetOf(kept + 1) - start <= bytesMax) kept++;
  const bytes = await file.read(start, offsetOf(kept) - start);
  return Array.from({ length: kept }, (_, index) =>
    bytes.subarray(offsetOf(index) - start, offsetOf(index + 1) - start),
  );
}

/**
 * Checks every byte of a chunk that comes before the entries which a ledger has.
 * @param last - From `leafBefore`, or from the check of the chunk after this one.
 * @param pause - Awaited after each burst of work.
 * @returns the leaf that the chunk before this one must end with.
 * @throws {LedgerError} that names the file.
 */
export async function checkEarlierChunk(
  suite: CryptoSuite,
  chunk: FinishedChunk,
  last: Leaf,
  pause?: () => Promise<unknown>,
): Promise<Leaf> {
  const check = new EarlierChunk(suite, chunk.first, last);
  const named = { ...chunk, committed: true };
  try {
    // Some chunk follows, so this one may end without the flag. Its name does not matter.
    const entries = await ChunkEntries.open(named, named, chunk.first - 1, true);
    for (let work = 0; !entries.isAtEnd;) {
      const bytes = entries.peek() ?? (await entries.read());
      entries.handleEntry(check.add(bytes));
      work += 1 / BURST_ENTRIES + bytes.length / BURST_BYTES;
      if (work < 1) continue;
      work = 0;
      await pause?.();
    }
    entries.checkEnd();
    return check.end();
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    throw new LedgerError(cause.code, `${chunk.name} is damaged, or belongs to another ledger: ${cause.message}`, {
      cause,
    });
  }
}
