/**
 * One chunk file that a node writes. It writes in an order that leaves a readable file after any
 * crash (docs/spec/ledger.md §1.2).
 */

import { tableOffsetOf } from "../chunks/chunk-cursor.js";
import { encodeHeader, Positions } from "../chunks/positions.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import { assert, LedgerError } from "../errors.js";
import { CHUNK_BYTES_MAX, CHUNK_HEADER_BYTES, IV_OFFSET, POSITION_BYTES } from "../limits.js";
import { type ChunkName, committedChunkName, openChunkName } from "../names.js";
import { type Disk, type DiskFile, withFile } from "./disk.js";

/** Shared by all chunks of a directory. */
export interface ChunkContext {
  readonly disk: Disk;
  readonly directory: string;
  readonly stats: { syncs: number; writes: number; directorySyncs: number };
}

export const UNMEASURED = -1;

export class Chunk {
  readonly #context: ChunkContext;
  readonly first: number;
  /** It stands for committed entries whose files were lost. */
  isMissing = false;
  #name: string;
  #last: number;
  /**
   * The end of the last entry. The next entry or the positions table starts here. It is
   * `UNMEASURED` in a committed chunk that nobody has opened yet.
   */
  #end: number;
  #committed: boolean;
  /** `undefined` if the chunk is finished. The table is then in the file. */
  #positions: Positions | undefined;
  /** Set while the file is open for writing. */
  #file: DiskFile | undefined;
  /** What is not in the file yet. Entries that are adjacent in memory are joined. */
  #pending: Uint8Array[] = [];
  #pendingBytes = 0;
  #dirty = false;

  constructor(
    context: ChunkContext,
    state: {
      readonly first: number;
      readonly last: number;
      readonly name: string;
      readonly end: number;
      readonly committed: boolean;
      /** `undefined` for a finished chunk. */
      readonly positions?: Positions;
    },
  ) {
    this.#context = context;
    this.first = state.first;
    this.#last = state.last;
    this.#name = state.name;
    this.#end = state.end;
    this.#committed = state.committed;
    this.#positions = state.positions;
  }

  static missing(context: ChunkContext, first: number, last: number): Chunk {
    const name = committedChunkName(first, last);
    const chunk = new Chunk(context, { first, last, name, end: UNMEASURED, committed: true });
    chunk.isMissing = true;
    return chunk;
  }

  /** Creates the file of a new chunk. The first `write` begins with the chunk's header. */
  static async create(context: ChunkContext, first: number): Promise<Chunk> {
    const name = openChunkName(first);
    const file = await context.disk.open(`${context.directory}/${name}`, "create", true);
    const chunk = new Chunk(context, {
      first,
      last: first - 1,
      name,
      end: CHUNK_HEADER_BYTES,
      committed: false,
      positions: new Positions(),
    });
    chunk.#file = file;
    chunk.#pending.push(new Uint8Array(CHUNK_HEADER_BYTES));
    chunk.#pendingBytes = CHUNK_HEADER_BYTES;
    return chunk;
  }

  get last(): number {
    return this.#last;
  }

  get name(): string {
    return this.#name;
  }

  get finished(): boolean {
    return this.#positions === undefined;
  }

  get committed(): boolean {
    return this.#committed;
  }

  get path(): string {
    return `${this.#context.directory}/${this.#name}`;
  }

  /** The size of its file, once all entries are written. */
  get bytes(): number {
    return this.finished ? this.#end + (this.#last - this.first + 1) * POSITION_BYTES : this.#end;
  }

  /** Adds the next entry. It stays in memory until `write`. @throws {LedgerError} `chunk-full`. */
  add(bytes: Uint8Array): void {
    assert(this.#positions !== undefined, "only an open chunk takes entries");
    if (this.#end > CHUNK_BYTES_MAX) throw new LedgerError("chunk-full", `chunk ${this.#name} has more than 4 GiB`);
    this.#positions.push(this.#end);
    this.#end += bytes.length;
    this.#last++;
    const previous = this.#pending.at(-1);
    const joined = previous === undefined ? undefined : join(previous, bytes);
    if (joined === undefined) this.#pending.push(bytes);
    else this.#pending[this.#pending.length - 1] = joined;
    this.#pendingBytes += bytes.length;
  }

  /** Writes the added entries with one vectored write, straight from the ledger's memory. */
  async write(): Promise<void> {
    if (this.#pendingBytes === 0) return;
    const parts = this.#pending;
    const position = this.#end - this.#pendingBytes;
    this.#pending = [];
    this.#pendingBytes = 0;
    await this.#write(parts, position);
  }

  /** Makes everything written so far durable. */
  async sync(): Promise<void> {
    if (!this.#dirty) return;
    await (await this.#open()).sync();
    this.#context.stats.syncs++;
    this.#dirty = false;
  }

  /**
   * Finishes the chunk. First it makes the entries and the table durable, then it writes the header
   * that points to the table. A crash between the two leaves an open chunk with extra bytes after
   * its last entry. The repair at the next start recognises them.
   */
  async finish(): Promise<void> {
    assert(
      this.#positions !== undefined && this.#positions.count > 0,
      "only an open chunk with entries can be finished",
    );
    await this.write();
    await this.#write([this.#positions.encode()], this.#end);
    await this.sync();
    await this.#write([encodeHeader(this.#end)], 0);
    await this.sync();
    this.#positions = undefined;
    await this.close();
  }

  /** Renames the file to its committed name. The caller must sync the directory. */
  async commit(): Promise<void> {
    assert(this.finished && !this.#committed, "only a finished chunk can be committed, and only once");
    const name = committedChunkName(this.first, this.#last);
    await this.#context.disk.rename(this.path, `${this.#context.directory}/${name}`);
    this.#name = name;
    this.#committed = true;
  }

  /**
   * Removes the entries after `seqno`. The chunk is open afterwards.
   * @throws {LedgerError} `corrupt` if the file does not show where to cut. Nothing is cut then.
   */
  async truncate(seqno: number): Promise<void> {
    assert(
      !this.#committed && seqno >= this.first && seqno < this.#last,
      "only an uncommitted chunk can be cut, and it keeps at least one entry",
    );
    await this.write();
    const kept = seqno - this.first + 1;
    if (this.#positions === undefined) {
      this.#positions = await this.#checkedPositions(seqno);
      await this.markOpen();
    }
    const end = this.#positions.at(kept);
    this.#positions.truncate(kept);
    this.#end = end;
    this.#last = seqno;
    // The cut must be durable before new entries are written. Otherwise a crash could mix old and
    // new ones.
    await this.cut();
  }

  /**
   * Returns the offsets of the entries up to `last`, and the end of that one. No checksum covers
   * the table, and a wrong offset would make this cut or a later one remove committed entries.
   */
  async #checkedPositions(last: number): Promise<Positions> {
    const positions = new Positions();
    positions.push(CHUNK_HEADER_BYTES);
    for (let next = this.first, end = CHUNK_HEADER_BYTES; next <= last;) {
      for (const entry of await this.read(next, last, PIECE_BYTES)) {
        checkEntry(entry, next++, this.#name);
        end += entry.length;
        positions.push(end);
      }
    }
    return positions;
  }

  /** Call this before a cut. A crash between the two then leaves no header with a wrong table. */
  async markOpen(): Promise<void> {
    await this.#write([encodeHeader(0)], 0);
    await this.sync();
  }

  /** Removes everything after the last entry of an open chunk, and makes that durable. */
  async cut(): Promise<void> {
    await (await this.#open()).truncate(this.#end);
    this.#dirty = true;
    await this.sync();
  }

  /**
   * Writes everything after the entry `durable` again, and makes it durable. An earlier process may
   * have written it without a successful fdatasync. If that call failed, the system still shows the
   * bytes, but it no longer knows that the disk lacks them. Then only writing them again helps.
   */
  async renew(durable: number): Promise<void> {
    if (this.#committed || this.#last <= durable) return;
    const kept = Math.max(durable + 1 - this.first, 0);
    const table = await this.positions(this.first + kept, this.first + kept);
    const end = this.bytes;
    for (let position = Positions.decode(table).at(0); position < end; position += PIECE_BYTES) {
      await this.#write([await this.#read(position, Math.min(PIECE_BYTES, end - position))], position);
    }
    // As in `finish`, the header of a finished chunk comes after its table.
    await this.sync();
    await this.#write([encodeHeader(this.finished ? this.#end : 0)], 0);
    await this.sync();
    if (this.finished) await this.close();
  }

  async remove(): Promise<void> {
    assert(!this.#committed, "a committed chunk is never removed");
    await this.close();
    await this.#context.disk.remove(this.path);
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }

  /** Returns the offsets of entries `from` to `to`, encoded as in the positions table. */
  async positions(from: number, to: number, file?: DiskFile): Promise<Uint8Array> {
    const count = to - from + 1;
    if (this.#positions !== undefined) return this.#positions.encode(from - this.first, count);
    const table = await this.#read(this.#end + (from - this.first) * POSITION_BYTES, count * POSITION_BYTES, file);
    if (table.length !== count * POSITION_BYTES)
      throw new LedgerError("corrupt", `the positions table of ${this.#name} is too short`);
    return table;
  }

  /**
   * Reads entries from `from` to at most `to`. Returns as many as fit into `bytesMax`, but at least
   * one. They must have been written.
   * @throws {LedgerError} `corrupt` when the positions table is invalid.
   */
  read(from: number, to: number, bytesMax: number): Promise<Uint8Array[]> {
    return withFile(this.#context.disk, this.path, (file) => this.#entriesIn(file, from, to, bytesMax));
  }

  async #entriesIn(file: DiskFile, from: number, to: number, bytesMax: number): Promise<Uint8Array[]> {
    if (this.#end === UNMEASURED) this.#end = await this.#measure(file);
    const last = Math.min(to, this.#last, from + READ_ENTRIES_MAX - 1);
    const next = Math.min(last + 1, this.#last);
    const end = this.#end;
    const table = Positions.decode(await this.positions(from, next, file));
    // An entry ends where the next one starts. The last one of the chunk ends at `end`.
    const offsetOf = (seqno: number) => (seqno > next ? end : table.at(seqno - from));
    const start = offsetOf(from);
    let kept = from;
    while (kept < last && offsetOf(kept + 2) - start <= bytesMax) kept++;
    const stop = offsetOf(kept + 1);
    if (start < CHUNK_HEADER_BYTES || stop <= start || stop > end) {
      throw new LedgerError("corrupt", `the positions table of ${this.#name} is invalid near entry ${from}`);
    }
    const bytes = await file.read(start, stop - start);
    const entries: Uint8Array[] = [];
    for (let seqno = from; seqno <= kept; seqno++) {
      entries.push(bytes.subarray(offsetOf(seqno) - start, offsetOf(seqno + 1) - start));
    }
    return entries;
  }

  async #measure(file: DiskFile): Promise<number> {
    const tableOffset = await tableOffsetOf(file);
    lastInFinished({ name: this.#name, first: this.first, last: this.#last }, tableOffset, await file.size());
    return tableOffset;
  }

  #read(position: number, length: number, opened?: DiskFile): Promise<Uint8Array> {
    return (
      opened?.read(position, length) ?? withFile(this.#context.disk, this.path, (file) => file.read(position, length))
    );
  }

  async #write(parts: readonly Uint8Array[], position: number): Promise<void> {
    const file = await this.#open();
    if (!file.syncsWrites) this.#dirty = true;
    await file.write(parts, position);
    this.#context.stats.writes++;
    if (file.syncsWrites) this.#context.stats.syncs++;
  }

  async #open(): Promise<DiskFile> {
    this.#file ??= await this.#context.disk.open(this.path, "write", true);
    return this.#file;
  }
}

/**
 * Checks a finished chunk by the size and offset of its table. Its entries are checked when they
 * are read.
 * @returns its last entry. @throws {LedgerError} `corrupt`.
 */
export function lastInFinished(name: Omit<ChunkName, "committed">, tableOffset: number, size: number): number {
  const count = (size - tableOffset) / POSITION_BYTES;
  const last = name.first + count - 1;
  const fits = tableOffset > CHUNK_HEADER_BYTES && tableOffset < size && Number.isSafeInteger(count);
  if (fits && (name.last ?? last) === last) return last;
  throw new LedgerError("corrupt", `the positions table of ${name.name} does not match the size or name of the file`);
}

/** Checks that the bytes have the header and seqno of the requested entry. */
export function checkEntry(entry: Uint8Array, seqno: number, file: string): void {
  try {
    const data = new DataView(entry.buffer, entry.byteOffset, entry.byteLength);
    if (parseEntryHeader(entry).bytes === entry.length && data.getBigUint64(IV_OFFSET, true) === BigInt(seqno)) return;
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
  }
  throw new LedgerError("corrupt", `${file} does not have entry ${seqno} where its positions table says`);
}

/** How many bytes `renew` and `truncate` hold in memory. */
const PIECE_BYTES = 1024 * 1024;

/** The most offsets to read at a time. */
export const READ_ENTRIES_MAX = 16_384;

/** Joins two parts of the same memory if they are adjacent. */
function join(a: Uint8Array, b: Uint8Array): Uint8Array | undefined {
  if (a.buffer !== b.buffer || a.byteOffset + a.length !== b.byteOffset) return undefined;
  return new Uint8Array(a.buffer, a.byteOffset, a.length + b.length);
}
