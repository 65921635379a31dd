/** What only a store with a page file does: checkpoints, and copies for snapshots. */
import type { Seqno } from "@sealane/wire";
import { repack } from "../bulk/bulk-load.js";
import { isIndex } from "../indexes.js";
import type { Maps } from "../maps.js";
import { type PageFile, type PageRef, SLOT_BYTES, slotsFor } from "../pages/page-file.js";
import type { SlotSet } from "../pages/slots.js";
import type { StateReader } from "../reader.js";
import { type Checkpoint, encodeRecord, writeHead } from "./checkpoint.js";
import { type CopiedMap, RankedCopy, type Ranking } from "./ranked-copy.js";
import { adoptIndexes, findStaleIndex, type IndexWork, indexesToStore, type StoredIndexes } from "./stored-indexes.js";

/** A step of a checkpoint writes this many bytes, which takes about a millisecond. */
const STEP_BYTES = 128 * 1024;
/** To look at a page that the file has takes as long as to write this many bytes. */
const LOOK_BYTES = 32;
/** The ledger's syncs wait behind that of this file, so it must never have much to do. */
const STEPS_PER_SYNC = 8;
/**
 * A start builds a file again if it is this many times as long as its pages. A snapshot alone can
 * leave it three times as long.
 */
const EMPTY_FACTOR = 4;
/** Less free room than this, or than the cache has, is not worth that. */
const FREE_BYTES_MIN = 8 * 1024 * 1024;

/**
 * After `sync`, make the file durable, and pass to `next` whether that has worked. An `early-sync`
 * only keeps later syncs short, so a caller for whom nobody waits may take it as a pause. The
 * result says whether the file has the new checkpoint.
 */
export type CheckpointSteps = Generator<"pause" | "early-sync" | "sync", boolean, boolean | undefined>;

export interface CacheState {
  /** The pages in memory. */
  readonly bytes: number;
  /** The last search may exceed it by a few pages, and a disk that refuses pages by any number. */
  readonly bytesMax: number;
  /** All pages that are in use, in memory or in the file. */
  readonly stateBytes: number;
  /** How many pages were read from the file, and written to it. */
  readonly reads: number;
  readonly writes: number;
}

export class PagedState {
  readonly #maps: Maps;
  readonly #file: PageFile;
  /** The newest durable checkpoint. Its pages stay as they are until the next one is durable. */
  #last: { readonly number: number; readonly pin: SlotSet } | undefined;
  #undeclared: readonly StoredIndexes[] = [];
  /** Whether the start has derived indexes, or moved pages, that no checkpoint has yet. */
  hasNewIndexes = false;

  /** @param from - Call `adoptIndexes` before any other use of the store. */
  constructor(maps: Maps, file: PageFile, from: Checkpoint | undefined) {
    this.#maps = maps;
    this.#file = file;
    if (from === undefined) return;
    const { number, record, recordBytes } = from.head;
    this.#last = { number, pin: maps.pages.slots.pin() };
    maps.pages.slots.takeAt(record.slot, slotsFor(recordBytes));
    this.#last.pin.add(record.slot, slotsFor(recordBytes));
    for (const [name, version] of from.maps) maps.latest.set(name, version);
    this.#undeclared = from.indexes;
  }

  get cache(): CacheState {
    const { cache, slots } = this.#maps.pages;
    const { reads, writes, storage } = this.#file;
    return {
      bytes: cache.bytes,
      bytesMax: storage.cacheBytes,
      stateBytes: slots.takenCount * SLOT_BYTES,
      reads,
      writes,
    };
  }

  get fitsCache(): boolean {
    return this.#maps.pages.slots.takenCount * SLOT_BYTES <= this.#file.storage.cacheBytes;
  }

  /** Whether a snapshot can use `keepCommitted` of the store, which is cheaper than a copy. */
  get canKeep(): boolean {
    return this.#maps.pages.canLock;
  }

  get hasCheckpoint(): boolean {
    return this.#last !== undefined;
  }

  /** How many pages in memory the file lacks. A long value counts by its size. */
  get unwrittenPages(): number {
    return Math.ceil(this.#maps.pages.cache.unwrittenBytes / SLOT_BYTES);
  }

  /** About how many steps a checkpoint would take now. */
  get checkpointSteps(): number {
    const { bytes, unwrittenBytes } = this.#maps.pages.cache;
    return Math.ceil((unwrittenBytes + (LOOK_BYTES * bytes) / SLOT_BYTES) / STEP_BYTES);
  }

  /** How many pages of the last checkpoint were replaced. A replay would read each of them. */
  get replacedPages(): number {
    return this.#maps.pages.held;
  }

  /** Yields at each pause, while it compares indexes with their maps or derives them again. */
  *adoptIndexes(): Generator<IndexWork, void, undefined> {
    const { writes } = this.#file;
    this.#undeclared = yield* adoptIndexes(this.#maps, this.#undeclared, this.#random);
    this.hasNewIndexes = this.unwrittenPages > 0 || this.#file.writes > writes;
  }

  /** Moves the pages of a mostly empty file to its start. Call it right after `adoptIndexes`. */
  *shrink(): Generator<IndexWork, void, undefined> {
    const { committed, end } = this.#maps.pages.slots;
    const freeBytesMin = Math.min(FREE_BYTES_MIN, this.#file.storage.cacheBytes);
    if (end <= EMPTY_FACTOR * committed.size || (end - committed.size) * SLOT_BYTES < freeBytesMin) return;
    for (const done of repack(this.#maps)) yield { map: "", type: "derive", done, isShrinking: true };
    this.hasNewIndexes = true;
  }

  /** The store may change at each pause. @returns a map whose indexes have an outdated version. */
  findStaleIndex(latest: StateReader): Generator<undefined, string | undefined, undefined> {
    return findStaleIndex(this.#maps, latest, this.#random);
  }

  /**
   * Keeps the committed state, and returns the steps that make it the checkpoint of the file. The
   * store may change between them. Run them to their end before the next call.
   */
  checkpoint(seqno: Seqno, owner: Uint8Array): CheckpointSteps {
    const { pages, committed } = this.#maps;
    const pin = pages.slots.pin();
    pages.held = 0;
    const indexes = indexesToStore(this.#maps, this.#undeclared);
    const bytes = encodeRecord({ seqno, maps: [...committed], indexes, slots: pin, owner });
    const record = pages.createLoose(bytes);
    pin.add(record.slot, slotsFor(bytes.length));
    return this.#steps(pin, record, bytes.length);
  }

  /**
   * Keeps the committed state until `maps` has copied it. The copy stays until `release`. Both may
   * take many steps, between which the store may change.
   */
  copyCommitted(ranking: Ranking): { maps: Generator<undefined, CopiedMap[], undefined>; release(): void } {
    const { pages, committed } = this.#maps;
    const versions = [...committed].filter(([name]) => !isIndex(name));
    const copy = new RankedCopy(pages, this.#file.storage.cacheBytes);
    let pin: SlotSet | undefined = pages.slots.pin();
    const unpin = (): void => {
      if (pin !== undefined) pages.unpin(pin);
      pin = undefined;
    };
    function* copyAll(): Generator<undefined, CopiedMap[], undefined> {
      const maps: CopiedMap[] = [];
      for (const [name, version] of versions) maps.push(yield* copy.copy(name, version, ranking));
      unpin();
      return maps;
    }
    return {
      maps: copyAll(),
      release() {
        unpin();
        copy.release();
      },
    };
  }

  readonly #random = (count: number): number => (this.#file.storage.randomBytes(1)[0] ?? 0) % count;

  *#steps(pin: SlotSet, record: PageRef, recordBytes: number): CheckpointSteps {
    const { pages } = this.#maps;
    const number = (this.#last?.number ?? 0) + 1;
    const isWhole = (yield* this.#writePages(pin)) && (yield "sync") === true;
    if (!isWhole || !writeHead(this.#file, { number, record, recordBytes })) {
      pages.unpin(pin);
      return false;
    }
    // If this fails and the power is cut, the old head finds other pages. The tags show that.
    yield "sync";
    if (this.#last !== undefined) pages.unpin(this.#last.pin);
    this.#last = { number, pin };
    this.hasNewIndexes = false;
    while (this.#file.storage.discardFrom(pages.slots.end * SLOT_BYTES)) yield "pause";
    return true;
  }

  *#writePages(pin: SlotSet): CheckpointSteps {
    const { cache } = this.#maps.pages;
    let [bytes, steps] = [0, 0];
    for (const slot of pin.sharedWith(cache.slots)) {
      const page = cache.find(slot);
      if (page === undefined) continue;
      bytes += page.isInFile ? LOOK_BYTES : page.bytes.length;
      if (!cache.write(page)) return false;
      if (bytes < STEP_BYTES) continue;
      bytes = 0;
      if (++steps % STEPS_PER_SYNC > 0) yield "pause";
      else if ((yield "early-sync") === false) return false;
    }
    return true;
  }
}
