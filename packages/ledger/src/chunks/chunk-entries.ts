/**
 * Reads one chunk file for the verifier and checks everything around the entries: header, positions
 * table, file name, and where the chunk ends (docs/spec/ledger.md §1.2 and §1.3). `VerifierWalk`
 * checks the entries themselves.
 */

import { getU32 } from "@sealane/wire/codec";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES, FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE, POSITION_BYTES } from "../limits.js";
import { ChunkCursor, tableOffsetOf } from "./chunk-cursor.js";
import type { ChunkFile } from "./chunk-walk.js";
import { WindowReader } from "./ledger-source.js";

/** The fields of an entry that decide where a chunk may end. */
interface ChunkMember {
  readonly seqno: number;
  readonly flags: number;
  readonly isSignature: boolean;
}

export class ChunkEntries {
  readonly #chunk: ChunkFile;
  readonly #isLast: boolean;
  readonly #cursor: ChunkCursor;
  readonly #tableOffset: number;
  readonly #table: WindowReader;
  #previous: ChunkMember | undefined;

  private constructor(chunk: ChunkFile, isLast: boolean, tableOffset: number, reuse: boolean) {
    this.#chunk = chunk;
    this.#isLast = isLast;
    this.#cursor = new ChunkCursor(chunk.file, tableOffset, reuse);
    this.#tableOffset = tableOffset;
    this.#table = new WindowReader(chunk.file);
  }

  /**
   * @param next - The chunk after this one, if any.
   * @param after - The seqno before this chunk.
   * @param reuse - Passed to `ChunkCursor`.
   * @throws {LedgerError} `gap`, `unfinished`, `bad-positions`, `bad-file-name`.
   */
  static async open(
    chunk: ChunkFile,
    next: ChunkFile | undefined,
    after: number,
    reuse: boolean,
  ): Promise<ChunkEntries> {
    const { file, name, first, last, committed } = chunk;
    if (first !== after + 1) throw new LedgerError("gap", `${name} does not follow entry ${after}`);
    if (file.size < CHUNK_HEADER_BYTES) throw new LedgerError("unfinished", `${name} is shorter than its header`);
    const tableOffset = await tableOffsetOf(file);
    const finished = tableOffset !== 0;
    if (finished && (tableOffset <= CHUNK_HEADER_BYTES || tableOffset >= file.size))
      throw new LedgerError("bad-positions", `the positions table of ${name} is outside the file`);
    if (!finished && (committed || last !== undefined))
      throw new LedgerError("bad-file-name", `${name} is an open chunk, but has the name of a finished one`);
    if (!finished && next !== undefined)
      throw new LedgerError("gap", `${name} is an open chunk, but ${next.name} follows it`);
    return new ChunkEntries(chunk, next === undefined, tableOffset, reuse);
  }

  /** The offset of the next entry in the file. */
  get offset(): number {
    return this.#cursor.offset;
  }

  get isAtEnd(): boolean {
    return this.offset >= (this.#tableOffset || this.#chunk.file.size);
  }

  /** Returns the next entry if that needs no waiting. Otherwise call `read`. */
  peek(): Uint8Array | undefined {
    return this.#hasEnded || !this.#isListed ? undefined : this.#cursor.peek();
  }

  /**
   * Reads the next entry.
   * @throws {LedgerError} `bad-chunk-end`, `bad-positions`, `truncated`, `unfinished`, and the
   * errors of `parseEntryHeader`.
   */
  async read(): Promise<Uint8Array> {
    const { name, file } = this.#chunk;
    if (!this.#hasEnded && !this.#isListed) {
      if (this.#place + POSITION_BYTES <= file.size) await this.#table.take(this.#place, POSITION_BYTES);
      if (!this.#isListed) throw new LedgerError("bad-positions", `the positions table of ${name} has a wrong offset`);
    }
    const entry = await this.#cursor.next();
    const { stop } = this.#cursor;
    const isOpen = this.#tableOffset === 0;
    if (entry === undefined && stop === "table" && isOpen)
      throw new LedgerError("unfinished", `${name} has a positions table, but does not name its offset`);
    if (this.#hasEnded)
      throw new LedgerError(
        "bad-chunk-end",
        `${name} continues after entry ${this.#previous?.seqno}, which ends the chunk`,
      );
    if (entry !== undefined) return entry;
    if (stop instanceof LedgerError) throw stop;
    throw isOpen
      ? new LedgerError("unfinished", "the last entry is cut short")
      : new LedgerError("truncated", "the entry overlaps the positions table");
  }

  /** Takes the fields of the entry just read. @throws {LedgerError} `bad-chunk-end`. */
  handleEntry(entry: ChunkMember): void {
    if (this.#previous !== undefined && (entry.flags & FLAG_CHUNK_ENDS_BEFORE) !== 0)
      throw new LedgerError(
        "bad-chunk-end",
        `entry ${entry.seqno} starts a new chunk, but is inside ${this.#chunk.name}`,
      );
    this.#previous = entry;
  }

  /**
   * Checks the chunk as a whole, after its last entry.
   * @throws {LedgerError} `unfinished`, `bad-file-name`, `bad-positions`, `bad-chunk-end`.
   */
  checkEnd(): void {
    const { name, last, file } = this.#chunk;
    const final = this.#previous;
    const finished = this.#tableOffset !== 0;
    if (final === undefined) throw new LedgerError("unfinished", `${name} has no entries`);
    if (finished && this.#place !== file.size)
      throw new LedgerError("bad-positions", `the positions table of ${name} has the wrong length`);
    if (last !== undefined && last !== final.seqno)
      throw new LedgerError("bad-file-name", `${name} ends with entry ${final.seqno}, not with the one in its name`);
    if (finished && !final.isSignature) throw new LedgerError("bad-chunk-end", `${name} does not end with a signature`);
    // Some older nodes ended chunks without the flag. But the last chunk can only be finished by
    // the flag.
    if (finished && !this.#hasEnded && this.#isLast)
      throw new LedgerError("bad-chunk-end", `${name} is finished, but its last entry does not end the chunk`);
    if (!finished && this.#hasEnded)
      throw new LedgerError("unfinished", `the last entry of ${name} ends the chunk, but there is no positions table`);
  }

  /** Where the table has the offset of the next entry. */
  get #place(): number {
    return this.#tableOffset + this.#cursor.positions.count * POSITION_BYTES;
  }

  /** It is false too while that part of the table is not in memory. An open chunk has no table. */
  get #isListed(): boolean {
    if (this.#tableOffset === 0) return true;
    const at = this.#table.indexOf(this.#place, POSITION_BYTES);
    return at >= 0 && getU32(this.#table.window, at) === this.offset;
  }

  get #hasEnded(): boolean {
    return ((this.#previous?.flags ?? 0) & FLAG_CHUNK_ENDS_AFTER) !== 0;
  }
}
