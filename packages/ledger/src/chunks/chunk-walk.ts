/**
 * Lists the chunk files of a ledger in order and reads the entries in them (docs/spec/ledger.md
 * §1). Does not verify anything.
 */

import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { type ChunkName, parseChunkNames } from "../names.js";
import { ChunkCursor, tableOffsetOf } from "./chunk-cursor.js";
import type { LedgerFile, LedgerSource } from "./ledger-source.js";

export interface ChunkFile extends ChunkName {
  readonly file: LedgerFile;
}

/** Sorts the chunk files and skips other files. @throws {LedgerError} `bad-file-name`. */
export function orderChunks(files: readonly LedgerFile[]): ChunkFile[] {
  const chunks = files.flatMap((file) =>
    parseChunkNames([file.name], "bad-file-name").map((name) => ({ ...name, file })),
  );
  return chunks.sort((a, b) => a.first - b.first);
}

/** An open chunk that keeps its header, also when somebody finishes the file meanwhile. */
export function asOpenChunk(file: LedgerFile): LedgerFile {
  return {
    ...file,
    async read(offset, length, into) {
      const bytes = await file.read(offset, length, into);
      const header = bytes.subarray(0, Math.max(0, CHUNK_HEADER_BYTES - offset));
      // The bytes may be borrowed.
      return header.every((byte) => byte === 0) ? bytes : Uint8Array.from(bytes).fill(0, 0, header.length);
    },
  };
}

/** One entry and its place. */
export interface PlacedEntry {
  readonly seqno: number;
  readonly file: string;
  readonly offset: number;
  /** The whole entry. */
  readonly bytes: Uint8Array;
}

/**
 * Yields the entries from seqno `from` on. It does not open older chunks, and it skips the entries
 * before `from` by their headers. It ends with the ledger, at a torn last entry, or at a positions
 * table that has no header yet: a node may be writing them now.
 * @throws {LedgerError} `bad-file-name`, `gap`, `bad-positions`, and the errors of
 * `parseEntryHeader`.
 */
export async function* entriesFrom(source: LedgerSource, from: number): AsyncGenerator<PlacedEntry, void, undefined> {
  const chunks = orderChunks(await source.files());
  const start = Math.max(
    0,
    chunks.findLastIndex(({ first }) => first <= from),
  );
  let next = chunks[start]?.first;
  for (const { file, first, name } of chunks.slice(start)) {
    if (first !== next) throw new LedgerError("gap", `${name} does not follow entry ${(next ?? 0) - 1}`);
    const tableOffset = await tableOffsetOf(file);
    if (tableOffset > file.size)
      throw new LedgerError("bad-positions", `the positions table of ${file.name} is outside the file`);
    const cursor = new ChunkCursor(file, tableOffset);
    for (; ; next++) {
      const { offset } = cursor;
      const bytes = cursor.peek() ?? (await cursor.next());
      if (bytes === undefined) break;
      if (next >= from) yield { seqno: next, file: file.name, offset, bytes };
    }
    cursor.requireReadable();
    if (cursor.stop === "short") return;
  }
}
