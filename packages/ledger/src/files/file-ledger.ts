/**
 * The ledger of a node on disk. Calls that change it return at once and are queued. One worker
 * takes everything in the queue, writes it, and makes it durable with a single fdatasync. Meanwhile
 * the next calls are queued.
 *
 * On a disk that syncs each write (`DiskFile.syncsWrites`), the write does all of that. On others,
 * data is only synced if somebody waits for it: after `flush()`, and when a chunk is finished.
 *
 * If the operating system reports an error, the storage refuses all later calls. After a failed
 * fdatasync nobody knows which pages reached the disk, and a second fdatasync may succeed although
 * pages were lost. So trying again would not be safe.
 */
import { errorCode, type Seqno, seqno } from "@sealane/wire";
import type { FinishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerStorage, StorageStats, StoredEntry } from "../chunks/ledger-storage.js";
import { LedgerError } from "../errors.js";
import { FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE, POSITION_BYTES } from "../limits.js";
import { Chunk, type ChunkContext, checkEntry, READ_ENTRIES_MAX } from "./chunk.js";
import { storageError, withFile } from "./disk.js";
import { TailCache } from "./tail-cache.js";

/**
 * How many bytes may wait to be written. A disk writes that much in about half a second. The
 * entries are in memory anyway.
 */
export const QUEUE_BYTES_MAX_DEFAULT = 64 * 1024 * 1024;
/** The most bytes that one `read` returns, unless a single entry is longer. */
export const READ_BYTES_MAX_DEFAULT = 4 * 1024 * 1024;

/**
 * How many bytes of recent entries stay in memory for readers. A busy ledger writes that much in a
 * few hundred milliseconds.
 */
export const TAIL_BYTES_MAX_DEFAULT = 4 * 1024 * 1024;

type Operation =
  | { readonly type: "append"; readonly entries: readonly StoredEntry[] }
  | { readonly type: "truncate"; readonly seqno: number }
  | { readonly type: "commit"; readonly seqno: number }
  // `durable` is true for `flush()`, and false for a reader that waits until queued entries are
  // written.
  | {
      readonly type: "wait";
      readonly durable: boolean;
      readonly resolve: () => void;
      readonly reject: (error: LedgerError) => void;
    };

/** `openLedger` creates it. See `LedgerStorage` for what each call does. */
export class FileLedger implements LedgerStorage {
  readonly #context: ChunkContext;
  readonly #queueBytesMax: number;
  /**
   * The chunks on disk, without the queued changes. Committed chunks come first, then finished
   * ones, then at most one that is open.
   */
  readonly #chunks: Chunk[];
  readonly #stats: { syncs: number; writes: number; directorySyncs: number; groups: number; tailReads: number };
  readonly #tail: TailCache;
  #queue: Operation[] = [];
  #queueBytes = 0;
  #running = false;
  #closed = false;
  #fault: LedgerError | undefined;
  /**
   * Goes up by one when a truncation or a renaming starts, and again when it ends. So it is odd in
   * between. If it changes during a read, the read starts again.
   */
  #changes = 0;
  /** The last entry that was written to a file. */
  #writtenSeqno: number;
  #directoryDirty = false;
  #firstSeqno: number;
  /** The last entry that was appended. It may still be in the queue. */
  #lastSeqno: number;
  #committedSeqno: number;

  /** @param chunks - In order and valid. `openLedger` has checked and repaired them. */
  constructor(context: ChunkContext, chunks: Chunk[], queueBytesMax: number, tailBytesMax = TAIL_BYTES_MAX_DEFAULT) {
    this.#stats = { syncs: 0, writes: 0, directorySyncs: 0, groups: 0, tailReads: 0 };
    this.#context = { ...context, stats: this.#stats };
    this.#chunks = chunks;
    this.#queueBytesMax = queueBytesMax;
    this.#firstSeqno = chunks[0]?.first ?? 1;
    this.#lastSeqno = chunks.at(-1)?.last ?? 0;
    this.#writtenSeqno = this.#lastSeqno;
    this.#tail = new TailCache(tailBytesMax, this.#lastSeqno + 1);
    this.#committedSeqno = chunks.findLast(({ committed }) => committed)?.last ?? 0;
  }

  get firstSeqno(): Seqno {
    return seqno(this.#firstSeqno);
  }

  get lastSeqno(): Seqno {
    return seqno(this.#lastSeqno);
  }

  get committedSeqno(): Seqno {
    return seqno(this.#committedSeqno);
  }

  get stats(): StorageStats {
    return { ...this.#stats };
  }

  startAfter(snapshot: Seqno): void {
    this.#checkUsable();
    if (this.#lastSeqno >= this.#firstSeqno || this.#chunks.length > 0)
      throw new RangeError(`the ledger has entries ${this.#firstSeqno} to ${this.#lastSeqno}`);
    this.#firstSeqno = snapshot + 1;
    this.#lastSeqno = snapshot;
    this.#writtenSeqno = snapshot;
    this.#committedSeqno = snapshot;
  }

  /** Takes in a chunk that is already in the directory, and ends just before the first entry. */
  prepend({ name, first, last, file }: FinishedChunk): void {
    this.#checkUsable();
    if (last + 1 !== this.#firstSeqno) throw new RangeError(`${name} does not end before entry ${this.#firstSeqno}`);
    this.adopt({ name, first, last, size: file.size });
  }

  /**
   * @internal Takes in a committed chunk that a repair has written. It replaces a damaged one,
   * fills a part of a hole, or ends just before the first entry.
   */
  adopt({ name, first, last, size }: Omit<FinishedChunk, "file"> & { readonly size: number }): void {
    const end = size - (last - first + 1) * POSITION_BYTES;
    const chunk = new Chunk(this.#context, { name, first, last, end, committed: true });
    const old = this.#chunkOf(last);
    if (last + 1 === this.#firstSeqno) {
      this.#chunks.unshift(chunk);
      this.#firstSeqno = first;
    } else if (old?.committed === true && old.first <= first) {
      const hole = (from: number, to: number): Chunk[] => (from > to ? [] : [Chunk.missing(this.#context, from, to)]);
      this.#chunks.splice(
        this.#chunks.indexOf(old),
        1,
        ...hole(old.first, first - 1),
        chunk,
        ...hole(last + 1, old.last),
      );
    }
  }

  /** @internal The name of the file with this entry. */
  chunkName(at: number): string | undefined {
    return this.#chunkOf(at)?.name;
  }

  /** The name of the file with this entry, if that file is committed. */
  committedChunkName(at: number): string | undefined {
    const chunk = this.#chunkOf(at);
    return chunk?.committed === true ? chunk.name : undefined;
  }

  /**
   * The files that have entries after this seqno. The last file is always among them.
   * The sizes are true only between a `flush` and the next change.
   */
  filesAfter(at: number): { readonly path: string; readonly bytes: number; readonly finished: boolean }[] {
    const first = Math.min(this.#chunks.findLastIndex(({ last }) => last <= at) + 1, this.#chunks.length - 1);
    const present = this.#chunks.slice(first).filter(({ isMissing }) => !isMissing);
    return present.map(({ path, bytes, finished }) => ({ path, bytes, finished }));
  }

  /** Notices the chunks that `archiveBelow` has moved, so that `firstSeqno` is true again. */
  async forgetArchived(): Promise<void> {
    for (let [chunk] = this.#chunks; chunk?.committed === true; [chunk] = this.#chunks) {
      const [, next] = this.#chunks;
      if (next === undefined) return; // The last chunk is never archived.
      try {
        return await withFile(this.#context.disk, chunk.path, async () => {});
      } catch (cause) {
        if (errorCode(cause) !== "ENOENT") throw cause;
        // Another call may have noticed it meanwhile.
        if (chunk !== this.#chunks[0]) continue;
        this.#chunks.shift();
        this.#firstSeqno = chunk.last + 1;
      }
    }
  }

  append(entries: readonly StoredEntry[]): void {
    this.#checkUsable();
    let bytes = 0;
    let next = this.#lastSeqno;
    for (const entry of entries) {
      next++;
      if (entry.seqno !== next) throw new RangeError(`entry ${entry.seqno} does not follow ${next - 1}`);
      if ((entry.flags & FLAG_CHUNK_ENDS_AFTER) !== 0 && !(entry.isSignature ?? entry.committable)) {
        throw new RangeError(`entry ${entry.seqno} cannot end a chunk, because it is not a signature`);
      }
      bytes += entry.bytes.length;
    }
    if (this.#queueBytes > 0 && this.#queueBytes + bytes > this.#queueBytesMax) {
      throw new LedgerError("queue-full", `${this.#queueBytes} bytes already wait to be written`);
    }
    if (entries.length === 0) return;
    this.#lastSeqno = next;
    this.#queueBytes += bytes;
    for (const entry of entries) this.#tail.push(entry.seqno, entry.bytes);
    this.#enqueue({ type: "append", entries: [...entries] });
  }

  truncate(to: Seqno): void {
    this.#checkUsable();
    if (to < this.#committedSeqno) {
      throw new LedgerError(
        "committed",
        `cannot truncate to ${to}: entries up to ${this.#committedSeqno} are committed`,
      );
    }
    if (to >= this.#lastSeqno) return;
    if (to < this.#firstSeqno - 1)
      throw new RangeError(`cannot truncate to ${to}: the ledger starts with entry ${this.firstSeqno}`);
    this.#lastSeqno = to;
    this.#tail.truncate(to);
    this.#enqueue({ type: "truncate", seqno: to });
  }

  commit(to: Seqno): void {
    this.#checkUsable();
    if (to > this.#lastSeqno) throw new RangeError(`cannot commit ${to}: the last seqno is ${this.#lastSeqno}`);
    if (to <= this.#committedSeqno) return;
    this.#committedSeqno = to;
    // Only the last of several commits counts. This keeps the queue short if a caller never waits.
    if (this.#queue.at(-1)?.type === "commit") this.#queue.pop();
    this.#enqueue({ type: "commit", seqno: to });
  }

  async flush(): Promise<void> {
    this.#checkUsable();
    await this.#wait(true);
  }

  read(from: Seqno, to: Seqno, bytesMax = READ_BYTES_MAX_DEFAULT): Promise<Uint8Array[]> {
    return this.#read(from, to, bytesMax, true);
  }

  /** @internal Like `read`, but the storage stays usable if the disk refuses. */
  probe(from: Seqno, to: Seqno, bytesMax: number): Promise<Uint8Array[]> {
    return this.#read(from, to, bytesMax, false);
  }

  async #read(from: Seqno, to: Seqno, bytesMax: number, isNeeded: boolean): Promise<Uint8Array[]> {
    for (;;) {
      this.#checkUsable();
      if (from < this.firstSeqno || to > this.#lastSeqno || from > to) {
        throw new LedgerError(
          "not-found",
          `the ledger has entries ${this.#firstSeqno} to ${this.#lastSeqno}, not all of ${from} to ${to}`,
        );
      }
      const recent = this.#tail.read(from, to, bytesMax);
      if (recent !== undefined) {
        this.#stats.tailReads++;
        return recent;
      }
      const changes = this.#changes;
      if (this.#running && (changes % 2 === 1 || to > this.#writtenSeqno)) {
        await this.#wait(false);
        continue;
      }
      try {
        const entries = await this.#readChunks(from, to, bytesMax);
        if (changes === this.#changes) return entries;
      } catch (cause) {
        // A file was cut or renamed during the read, so read again.
        if (changes !== this.#changes) continue;
        if (cause instanceof LedgerError) throw cause;
        const isGone = errorCode(cause) === "ENOENT" && this.#chunkOf(from)?.committed !== false;
        if (isGone) await this.forgetArchived();
        if (from < this.#firstSeqno) continue;
        if (isGone)
          throw new LedgerError("corrupt", `the file with entry ${from}, or the next one, is missing`, { cause });
        if (!isNeeded) throw storageError("the disk refuses it", cause);
        this.#fault ??= storageError("the storage failed", cause);
        throw this.#fault;
      }
    }
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    try {
      if (this.#fault !== undefined) throw this.#fault;
      await this.#wait(true);
    } finally {
      // Everything is durable already, or the error was reported.
      for (const chunk of this.#chunks) await chunk.close().catch(() => undefined);
    }
  }

  #checkUsable(): void {
    if (this.#fault !== undefined) throw this.#fault;
    if (this.#closed) throw new LedgerError("closed", "the storage has been closed");
  }

  #wait(durable: boolean): Promise<void> {
    return new Promise((resolve, reject) => this.#enqueue({ type: "wait", durable, resolve, reject }));
  }

  #enqueue(operation: Operation): void {
    this.#queue.push(operation);
    if (this.#running) return;
    this.#running = true;
    // Waits for one microtask, so that calls made together form one group.
    void Promise.resolve().then(() => this.#run());
  }

  /** Never rejects. Callers learn about errors through `#fault`. */
  async #run(): Promise<void> {
    while (this.#queue.length > 0) {
      const group = this.#queue;
      this.#queue = [];
      const bytes = this.#queueBytes;
      try {
        await this.#carryOut(group);
        this.#queueBytes -= bytes;
        this.#stats.groups++;
        for (const operation of group) if (operation.type === "wait") operation.resolve();
      } catch (cause) {
        const fault = storageError("the storage failed", cause);
        this.#fault = fault;
        const waiting = [...group, ...this.#queue];
        this.#queue = [];
        for (const operation of waiting) if (operation.type === "wait") operation.reject(fault);
      }
    }
    this.#running = false;
  }

  async #carryOut(group: readonly Operation[]): Promise<void> {
    for (const operation of group) {
      switch (operation.type) {
        case "append":
          await this.#appendAll(operation.entries);
          break;
        case "truncate":
          await this.#truncateTo(operation.seqno);
          break;
        case "commit":
          await this.#commitTo(operation.seqno);
          break;
        case "wait":
          break;
        default:
          operation satisfies never;
      }
    }
    const chunk = this.#chunks.at(-1);
    await chunk?.write();
    this.#writtenSeqno = chunk?.last ?? this.#firstSeqno - 1;
    if (this.#directoryDirty) {
      await this.#context.disk.syncDirectory(this.#context.directory);
      this.#stats.directorySyncs++;
      this.#directoryDirty = false;
    }
    // Finished chunks were synced when they were finished.
    if (group.some((operation) => operation.type === "wait" && operation.durable)) await chunk?.sync();
  }

  async #appendAll(entries: readonly StoredEntry[]): Promise<void> {
    let chunk = this.#chunks.at(-1);
    for (const { seqno, flags, bytes } of entries) {
      // The flags in the entries decide where chunks end, so all nodes have the same files
      // (docs/spec/ledger.md §1.3).
      if (chunk !== undefined && !chunk.finished && (flags & FLAG_CHUNK_ENDS_BEFORE) !== 0) await chunk.finish();
      if (chunk === undefined || chunk.finished) {
        chunk = await Chunk.create(this.#context, seqno);
        this.#chunks.push(chunk);
        this.#directoryDirty = true;
      }
      chunk.add(bytes);
      if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0) await chunk.finish();
    }
  }

  /**
   * Removes chunks from the end, and makes each removal durable before the next. A crash then
   * leaves a shorter ledger, never a gap.
   */
  async #truncateTo(to: number): Promise<void> {
    this.#changes++;
    for (let chunk = this.#chunks.at(-1); chunk !== undefined && chunk.last > to; chunk = this.#chunks.at(-1)) {
      if (chunk.first <= to) {
        await chunk.truncate(to);
        break;
      }
      this.#chunks.pop();
      await chunk.remove();
      await this.#context.disk.syncDirectory(this.#context.directory);
      this.#stats.directorySyncs++;
    }
    this.#changes++;
    this.#writtenSeqno = Math.min(this.#writtenSeqno, to);
  }

  async #commitTo(to: number): Promise<void> {
    // A long ledger has thousands of committed chunks, so the search begins at the end.
    for (const chunk of this.#chunks.slice(this.#chunks.findLastIndex(({ committed }) => committed) + 1)) {
      if (!chunk.finished || chunk.last > to) break;
      this.#changes++;
      await chunk.commit();
      this.#changes++;
      this.#directoryDirty = true;
    }
  }

  async #readChunks(from: number, to: number, bytesMax: number): Promise<Uint8Array[]> {
    const entries: Uint8Array[] = [];
    let bytes = 0;
    for (let next = from; next <= to && (entries.length === 0 || bytes < bytesMax);) {
      const chunk = this.#chunkOf(next);
      if (chunk === undefined) throw new LedgerError("not-found", `the ledger has no entry ${next}`);
      const last = Math.min(to, chunk.last, next + READ_ENTRIES_MAX - 1);
      for (const entry of await chunk.read(next, to, bytesMax - bytes)) {
        if (entries.length > 0 && bytes + entry.length > bytesMax) return entries;
        checkEntry(entry, next, chunk.name);
        entries.push(entry);
        bytes += entry.length;
        next++;
      }
      if (next <= last) break; // The next entry does not fit.
    }
    return entries;
  }

  /** Uses binary search, because a long ledger has thousands of chunks. */
  #chunkOf(seqno: number): Chunk | undefined {
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.#chunks[middle]?.first ?? Number.POSITIVE_INFINITY) <= seqno) low = middle;
      else high = middle - 1;
    }
    const chunk = this.#chunks[low];
    return chunk !== undefined && chunk.first <= seqno && seqno <= chunk.last ? chunk : undefined;
  }
}
