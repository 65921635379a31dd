/** What only a store with a page file does: checkpoints, and copies for snapshots. */
import type { Seqno } from "@sealane/wire";
import { isIndex } from "../indexes.js";
import type { Maps } from "../maps.js";
import { type PageFile, type PageRef, SLOT_BYTES, slotsFor } from "../pages/page-file.js";
import type { SlotSet } from "../pages/slots.js";
import type { StateReader } from "../reader.js";
import { type Checkpoint, encodeRecord, writeHead } from "./checkpoint.js";
import { type CopiedMap, RankedCopy, type Ranking } from "./ranked-copy.js";
import { adoptIndexes, findStaleIndex, type IndexWork, indexesToStore, type StoredIndexes } from "./stored-indexes.js";

/** A step of a checkpoint writes this many bytes, which takes about a millisecond. */
const STEP_BYTES = 256 * 1024;

/**
 * After `sync`, make the file durable, and pass to `next` whether that has worked. The result says
 * whether the file has the new checkpoint.
 */
export type CheckpointSteps = Generator<"pause" | "sync", boolean, boolean | undefined>;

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
  /** Whether `adoptIndexes` has derived indexes that no checkpoint has yet. */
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
    this.#file.storage.discardFrom(pages.slots.end * SLOT_BYTES);
    return true;
  }

  *#writePages(pin: SlotSet): Generator<"pause", boolean, unknown> {
    const { cache } = this.#maps.pages;
    const slots: number[] = [];
    cache.forEach(({ slot, isInFile }) => {
      if (!isInFile && pin.has(slot)) slots.push(slot);
    });
    let bytes = 0;
    for (const slot of Uint32Array.from(slots).sort()) {
      const page = cache.find(slot);
      if (page === undefined || page.isInFile) continue;
      if (!cache.write(page)) return false;
      bytes += page.bytes.length;
      if (bytes < STEP_BYTES) continue;
      bytes = 0;
      yield "pause";
    }
    return true;
  }
}
