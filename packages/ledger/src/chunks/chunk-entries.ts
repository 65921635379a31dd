/**
 * Reads one chunk file for the verifier and checks everything around the entries: header, positions
 * table, file name, and where the chunk ends (docs/spec/ledger.md §1.2 and §1.3). `VerifierWalk`
 * checks the entries themselves.
 */

import { getU32 } from "@sealane/wire/codec";
import { parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import {
  CHUNK_HEADER_BYTES,
  ENTRY_HEADER_BYTES,
  FLAG_CHUNK_ENDS_AFTER,
  FLAG_CHUNK_ENDS_BEFORE,
  POSITION_BYTES,
} from "../limits.js";
import { type ChunkFile, tableOffsetIn } from "./chunk-walk.js";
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
  readonly #entries: WindowReader;
  readonly #positions: WindowReader;
  readonly #finished: boolean;
  /** The entries end here. The positions table follows if there is one. */
  readonly #end: number;
  #offset = CHUNK_HEADER_BYTES;
  /** The index in this file of the entry at `#offset`, from 0. */
  #index = 0;
  #previous: ChunkMember | undefined;

  private constructor(chunk: ChunkFile, isLast: boolean, entries: WindowReader, tableOffset: number) {
    this.#chunk = chunk;
    this.#isLast = isLast;
    this.#entries = entries;
    this.#positions = new WindowReader(chunk.file);
    this.#finished = tableOffset !== 0;
    this.#end = this.#finished ? tableOffset : chunk.file.size;
  }

  /**
   * @param next - The chunk after this one, if any.
   * @param after - The seqno before this chunk.
   * @param reuse - Passed to `WindowReader`.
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
    const entries = new WindowReader(file, { reuse });
    const tableOffset = tableOffsetIn(await entries.take(0, CHUNK_HEADER_BYTES));
    const finished = tableOffset !== 0;
    if (finished && (tableOffset <= CHUNK_HEADER_BYTES || tableOffset >= file.size))
      throw new LedgerError("bad-positions", `the positions table of ${name} is outside the file`);
    if (!finished && (committed || last !== undefined))
      throw new LedgerError("bad-file-name", `${name} is an open chunk, but has the name of a finished one`);
    if (!finished && next !== undefined)
      throw new LedgerError("gap", `${name} is an open chunk, but ${next.name} follows it`);
    return new ChunkEntries(chunk, next === undefined, entries, tableOffset);
  }

  /** The offset of the next entry in the file. */
  get offset(): number {
    return this.#offset;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.#end;
  }

  /**
   * Returns the next entry without waiting, if the file window contains all of it. Otherwise the
   * result is `undefined`: then call `read`, which reads the entry or throws.
   * @throws {LedgerError} `bad-chunk-end`, `bad-positions`, and the errors of `parseEntryHeader`.
   */
  peek(): Uint8Array | undefined {
    if (this.#mayBeTable) return undefined;
    this.#checkNotEnded();
    if (this.#finished) {
      const position = this.#positions.indexOf(this.#positionOffset, POSITION_BYTES);
      if (position < 0) return undefined;
      this.#checkPosition(this.#positions.window, position);
    }
    const header = this.#entries.indexOf(this.#offset, ENTRY_HEADER_BYTES);
    if (header < 0) return undefined;
    const { bytes } = parseEntryHeader(this.#entries.window, header);
    return bytes > this.#end - this.#offset ? undefined : this.#entries.peek(this.#offset, bytes);
  }

  /**
   * Reads the next entry. @throws {LedgerError} the errors of `peek`, `truncated`, `unfinished`.
   */
  async read(): Promise<Uint8Array> {
    if (this.#mayBeTable) await this.#refuseTable();
    if (this.#finished) this.#checkPosition(await this.#readPosition(), 0);
    const left = this.#end - this.#offset;
    if (left < ENTRY_HEADER_BYTES) throw this.#cutShort();
    const { bytes } = parseEntryHeader(await this.#entries.take(this.#offset, ENTRY_HEADER_BYTES));
    if (bytes > left) throw this.#cutShort();
    return this.#entries.take(this.#offset, bytes);
  }

  /** Checks the chunk flags of the entry just read. @throws {LedgerError} `bad-chunk-end`. */
  checkFlags({ seqno, flags }: ChunkMember): void {
    if (this.#index > 0 && (flags & FLAG_CHUNK_ENDS_BEFORE) !== 0)
      throw new LedgerError("bad-chunk-end", `entry ${seqno} starts a new chunk, but is inside ${this.#chunk.name}`);
  }

  /** Moves on to the entry after this one. */
  advance(entry: ChunkMember, bytes: number): void {
    this.#previous = entry;
    this.#offset += bytes;
    this.#index++;
  }

  /**
   * Checks the chunk as a whole, after its last entry.
   * @throws {LedgerError} `unfinished`, `bad-file-name`, `bad-positions`, `bad-chunk-end`.
   */
  checkEnd(): void {
    const { name, first, last, file } = this.#chunk;
    const final = this.#previous;
    if (final === undefined) throw new LedgerError("unfinished", `${name} has no entries`);
    if (last !== undefined && last !== final.seqno)
      throw new LedgerError("bad-file-name", `${name} ends with entry ${final.seqno}, not with the one in its name`);
    if (this.#finished && this.#end + (final.seqno - first + 1) * POSITION_BYTES !== file.size)
      throw new LedgerError("bad-positions", `the positions table of ${name} has the wrong length`);
    const flagged = (final.flags & FLAG_CHUNK_ENDS_AFTER) !== 0;
    if (this.#finished && !final.isSignature)
      throw new LedgerError("bad-chunk-end", `${name} does not end with a signature`);
    // Some older nodes ended chunks without the flag. But the last chunk can only be finished by
    // the flag.
    if (this.#finished && !flagged && this.#isLast)
      throw new LedgerError("bad-chunk-end", `${name} is finished, but its last entry does not end the chunk`);
    if (!this.#finished && flagged)
      throw new LedgerError("unfinished", `the last entry of ${name} ends the chunk, but there is no positions table`);
  }

  get #positionOffset(): number {
    return this.#end + this.#index * POSITION_BYTES;
  }

  /** A node that finishes a chunk writes the table first, and its offset afterwards. */
  get #mayBeTable(): boolean {
    const hasEnded = ((this.#previous?.flags ?? 0) & FLAG_CHUNK_ENDS_AFTER) !== 0;
    return hasEnded && !this.#finished && this.#end - this.#offset <= this.#index * POSITION_BYTES;
  }

  async #refuseTable(): Promise<void> {
    // A table begins with the lowest byte of the first entry's offset. No entry begins like that.
    const [first] = await this.#entries.take(this.#offset, 1);
    if (first !== CHUNK_HEADER_BYTES) this.#checkNotEnded();
    throw new LedgerError("unfinished", `${this.#chunk.name} has a positions table, but does not name its offset`);
  }

  #checkNotEnded(): void {
    if (this.#previous !== undefined && (this.#previous.flags & FLAG_CHUNK_ENDS_AFTER) !== 0) {
      const { seqno } = this.#previous;
      throw new LedgerError(
        "bad-chunk-end",
        `${this.#chunk.name} continues after entry ${seqno}, which ends the chunk`,
      );
    }
  }

  #checkPosition(bytes: Uint8Array, at: number): void {
    if (getU32(bytes, at) !== this.#offset)
      throw new LedgerError("bad-positions", `the positions table of ${this.#chunk.name} has a wrong offset`);
  }

  async #readPosition(): Promise<Uint8Array> {
    try {
      return await this.#positions.take(this.#positionOffset, POSITION_BYTES);
    } catch (cause) {
      if (!(cause instanceof LedgerError)) throw cause;
      throw new LedgerError("bad-positions", `the positions table of ${this.#chunk.name} has too few entries`, {
        cause,
      });
    }
  }

  #cutShort(): LedgerError {
    return this.#finished
      ? new LedgerError("truncated", "the entry overlaps the positions table")
      : new LedgerError("unfinished", "the last entry is cut short");
  }
}
