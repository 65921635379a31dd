/**
 * Steps through the entries of one chunk file by their headers (docs/spec/ledger.md §1.2). Every
 * reader finds its entries this way. It judges nothing, and leaves that to `scan.ts`.
 */
import { getU32 } from "@sealane/wire/codec";
import { parseEntryHeader } from "../entry/entry-header.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES, ENTRY_HEADER_BYTES } from "../limits.js";
import { type LedgerFile, WindowReader } from "./ledger-source.js";
import { Positions } from "./positions.js";

/**
 * Why no further entry follows:
 * - `end`: no byte is left.
 * - `short`: the bytes end within an entry.
 * - `table`: the rest is the positions table, or what a crash has left of it.
 * - an error of `parseEntryHeader`: the rest does not begin like an entry.
 */
export type Stop = "end" | "short" | "table" | LedgerError;

/** The offset of the positions table that a chunk's header names. It is 0 in an open chunk. */
export async function tableOffsetOf(file: Pick<LedgerFile, "read">): Promise<number> {
  const header = await file.read(0, CHUNK_HEADER_BYTES);
  return header.length < CHUNK_HEADER_BYTES ? 0 : getU32(header, 0) + 2 ** 32 * getU32(header, 4);
}

/**
 * @example
 * const cursor = new ChunkCursor(file, await tableOffsetOf(file));
 * for (let entry; (entry = cursor.peek() ?? (await cursor.next())); ) use(entry);
 */
export class ChunkCursor {
  /** The offsets of the entries so far. */
  readonly positions = new Positions();
  readonly #file: LedgerFile;
  readonly #reader: WindowReader;
  readonly #limit: number;
  #offset = CHUNK_HEADER_BYTES;
  #stop: Stop = "end";

  /**
   * @param tableOffset - The entries end here. With 0, they may fill the file.
   * @param reuse - The next entry may overwrite the one before.
   */
  constructor(file: LedgerFile, tableOffset: number, reuse = false) {
    this.#file = file;
    this.#reader = new WindowReader(file, { reuse });
    this.#limit = tableOffset === 0 ? file.size : Math.min(tableOffset, file.size);
  }

  /** The end of the entries so far. */
  get offset(): number {
    return this.#offset;
  }

  /** Says why `next` has returned undefined. */
  get stop(): Stop {
    return this.#stop;
  }

  /**
   * Returns the next entry if it is in memory already, because a promise costs more than a small
   * entry. Otherwise call `next`.
   */
  peek(): Uint8Array | undefined {
    const at = this.#reader.indexOf(this.#offset, ENTRY_HEADER_BYTES);
    const length = at < 0 || this.#offset >= this.#limit ? undefined : lengthAt(this.#reader.window, at);
    if (typeof length !== "number" || length > this.#limit - this.#offset) return undefined;
    const entry = this.#reader.peek(this.#offset, length);
    return entry && this.#pass(entry);
  }

  /** @throws {LedgerError} `truncated` if the file has become shorter. */
  async next(): Promise<Uint8Array | undefined> {
    const offset = this.#offset;
    const left = this.#limit - offset;
    const length =
      left < ENTRY_HEADER_BYTES ? ENTRY_HEADER_BYTES : lengthAt(await this.#reader.take(offset, ENTRY_HEADER_BYTES), 0);
    if (typeof length === "number" && length <= left) return this.#pass(await this.#reader.take(offset, length));
    if (left <= 0) this.#stop = "end";
    else if (await this.positions.isRemnantIn(this.#file, offset)) this.#stop = "table";
    else this.#stop = typeof length === "number" ? "short" : length;
    return undefined;
  }

  /** Goes back, so that only the first `count` entries have been passed. */
  keep(count: number): void {
    this.#offset = this.positions.at(count);
    this.positions.truncate(count);
  }

  /** @throws {LedgerError} if the cursor has stopped at bytes that do not begin like an entry. */
  requireReadable(): void {
    const cause = this.#stop;
    if (typeof cause === "string") return;
    const what = `${this.#file.name} holds no entry at offset ${this.#offset}`;
    throw new LedgerError(cause.code, `${what}: ${cause.message}`, { cause });
  }

  #pass(entry: Uint8Array): Uint8Array {
    this.positions.push(this.#offset);
    this.#offset += entry.length;
    return entry;
  }
}

function lengthAt(bytes: Uint8Array, offset: number): number | LedgerError {
  try {
    return parseEntryHeader(bytes, offset).bytes;
  } catch (error) {
    if (error instanceof LedgerError) return error;
    throw error;
  }
}
