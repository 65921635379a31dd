/**
 * The versions of a store's pages. A page never changes once the group of entries that wrote it has
 * ended, or once it is in the file. A later write changes a copy instead. So every version of the
 * state stays complete, as long as the pages that its successors replaced are kept.
 *
 * A replaced page is used again when no version that holds it can be read any more: the group that
 * replaced it is committed, and nobody has pinned an older version.
 */
import { assert } from "../errors.js";
import { clearPage, PAGE_BYTES, PAGE_ENTRIES_MAX } from "./page.js";
import { CachedPage, type Page, PageCache } from "./page-cache.js";
import { type PageFile, type PageRef, SLOT_BYTES, slotsFor } from "./page-file.js";
import { type SlotSet, Slots } from "./slots.js";

/** A snapshot sorts the places of entries as numbers of 32 bits. */
const LOCKED_SLOTS_END = 2 ** 32 / PAGE_ENTRIES_MAX;
/** One step of a snapshot may have to read this many, which takes some milliseconds. */
const MISSING_SLOTS_MAX = 256;

/** Loose bytes are stored in blocks of this size. With its seal, a full one takes four slots. */
export const BLOCK_BYTES = 16 * 1024 - 64;

/** An empty leaf. Every empty map has this page, and no file holds it. */
export const EMPTY: PageRef = { slot: 0, version: 0 };

/**
 * What one group of entries did to the pages. Each page stands as its first slot and its number of
 * slots. A page that the group has created and replaced is in both lists.
 */
export interface PageChanges {
  readonly created: number[];
  readonly replaced: number[];
}

export class Pages {
  readonly file: PageFile | undefined;
  readonly cache: PageCache;
  readonly slots: Slots;
  /** How many committed pages have been replaced while a pin held them. */
  held = 0;
  readonly #empty = new CachedPage(new Uint8Array(PAGE_BYTES));
  #changes: PageChanges = { created: [], replaced: [] };
  #group = 1;

  /** @param committed - The slots of a checkpoint in the file. */
  constructor(file?: PageFile, committed?: SlotSet) {
    this.file = file;
    this.cache = new PageCache(file);
    this.slots = new Slots(committed);
    clearPage(this.#empty.bytes, 0);
  }

  /** @returns undefined if the page is only in the file. */
  cached(slot: number): Page | undefined {
    const page = slot === EMPTY.slot ? this.#empty : this.cache.find(slot);
    if (page !== undefined) page.wasUsed = true;
    return page;
  }

  /** The page stays in memory until the next `trim` of the cache. @throws {LostPageError} */
  at(ref: PageRef, length = PAGE_BYTES): Page {
    return this.cached(ref.slot) ?? this.cache.add(ref.slot, ref.version, this.#read(ref, length), true);
  }

  /** Like `at`, but the result is new memory, and takes no room in the cache. */
  copyOf(ref: PageRef, length = PAGE_BYTES): Uint8Array {
    const page = ref.slot === EMPTY.slot ? this.#empty : this.cache.find(ref.slot);
    return page?.bytes.slice() ?? this.#read(ref, length);
  }

  /** All changes from now on belong to a new group. */
  begin(): PageChanges {
    this.#group += 1;
    this.#changes = { created: [], replaced: [] };
    return this.#changes;
  }

  create(level: number): Page {
    const page = this.#create(undefined);
    clearPage(page.bytes, level);
    return page;
  }

  /** Stores a value that needs a page of its own. The value is copied. */
  createValue(value: Uint8Array): PageRef {
    return this.#create(value);
  }

  /** @returns the page if the current group may still change it, and a copy otherwise. */
  writable(page: Page): Page {
    if (page instanceof CachedPage && page.group === this.#group) return page;
    this.drop(page.slot);
    return this.#create(page.bytes);
  }

  /** The current version does not need this page any more. */
  drop(slot: number, length = PAGE_BYTES): void {
    if (slot !== EMPTY.slot) this.#changes.replaced.push(slot, slotsFor(length));
  }

  /** Undoes the changes of the newest group. */
  undo({ created }: PageChanges): void {
    for (let index = 0; index < created.length; index += 2) this.#free(created[index] ?? 0, created[index + 1] ?? 0);
    this.begin();
  }

  /** Nobody can return to the version before these changes. The group may continue afterwards. */
  commit({ created, replaced }: PageChanges): void {
    for (let index = 0; index < created.length; index += 2)
      this.slots.commit(created[index] ?? 0, created[index + 1] ?? 0);
    for (let index = 0; index < replaced.length; index += 2) {
      const slot = replaced[index] ?? 0;
      const isFree = this.slots.retire(slot, replaced[index + 1] ?? 0);
      if (!isFree) this.held += 1;
      const page = this.cache.find(slot);
      if (page === undefined) continue;
      if (isFree || (page.isInFile && this.cache.locked?.has(slot) !== true)) this.cache.remove(page);
    }
    created.length = 0;
    replaced.length = 0;
  }

  /** Whether nearly all committed pages are in memory, and leave half of the cache to others. */
  get canLock(): boolean {
    if (this.file === undefined) return true;
    const { committed, end } = this.slots;
    if (2 * committed.size * SLOT_BYTES > this.file.storage.cacheBytes || end > LOCKED_SLOTS_END) return false;
    return committed.countBeyond(this.cache.slots) <= MISSING_SLOTS_MAX && this.cache.locked === undefined;
  }

  /** Pins the committed version. None of its pages leaves the memory until `unpin`. */
  lock(): SlotSet {
    assert(this.canLock, "a state that does not fit the cache is copied, not kept");
    this.cache.locked = this.slots.pin();
    return this.cache.locked;
  }

  /** Frees the pages that only this pin of `slots` has kept. */
  unpin(pin: SlotSet): void {
    if (this.cache.locked === pin) this.cache.locked = undefined;
    for (const slot of this.slots.unpin(pin).sharedWith(this.cache.slots)) {
      const page = this.cache.find(slot);
      if (page !== undefined) this.cache.remove(page);
    }
  }

  /** Stores bytes that belong to no version, until `freeLoose`. They are copied. */
  createLoose(bytes: Uint8Array): PageRef {
    const { slot, version } = this.#add(bytes);
    this.cache.trim();
    return { slot, version };
  }

  /** Stores a finished page or a long value for a store that is being filled. It is copied. */
  createCommitted(bytes: Uint8Array): PageRef {
    const ref = this.createLoose(bytes);
    this.slots.commit(ref.slot, slotsFor(bytes.length));
    return ref;
  }

  freeLoose({ slot }: PageRef, length: number): void {
    this.#free(slot, slotsFor(length));
  }

  #read(ref: PageRef, length: number): Uint8Array {
    assert(this.file !== undefined, "without a file, all pages are in memory");
    return this.file.read(ref, length);
  }

  #create(content: Uint8Array | undefined): Page {
    const page = this.#add(content);
    page.group = this.#group;
    page.wasUsed = true;
    this.#changes.created.push(page.slot, slotsFor(page.bytes.length));
    return page;
  }

  #add(content: Uint8Array | undefined): CachedPage {
    const slot = this.slots.take(slotsFor(content?.length ?? PAGE_BYTES));
    return this.cache.add(slot, this.file?.nextVersion() ?? 0, content, false);
  }

  #free(slot: number, count: number): void {
    this.slots.free(slot, count);
    const page = this.cache.find(slot);
    if (page !== undefined) this.cache.remove(page);
  }
}
