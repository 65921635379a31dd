/**
 * The pages that are in memory. With a file they have a bound, and the clock algorithm chooses
 * which ones leave: a hand goes round, and takes those that nobody has used since its last round.
 *
 * Pages leave only in `trim` and `remove`. So a caller may hold their bytes between those calls.
 * The hash table is our own, because a `Map` whose keys change all the time makes much garbage.
 */
import { PAGE_BYTES } from "./page.js";
import { type PageFile, type PageRef, slotsFor } from "./page-file.js";
import { SlotSet } from "./slots.js";
import { ValueMemory } from "./value-memory.js";

/** Free memory that stays allocated: 4 MiB, which writes use while they wait for their commit. */
const SPARE_PAGES_MAX = 1_024;
/** After the disk has refused a page, the hand skips this many before it tries the next one. */
const SKIPS_AFTER_REFUSAL = 4_096;
/** One `trim` skips at most this many, because all pages may be waiting for the disk. */
const TRIM_SKIPS_MAX = 16;

/** A page of a tree, or a long value. */
export interface Page extends PageRef {
  readonly bytes: Uint8Array;
}

export class CachedPage implements Page {
  slot = 0;
  version = 0;
  readonly bytes: Uint8Array;
  /** The group that may still change it, or 0. */
  group = 0;
  isInFile = false;
  wasUsed = false;
  /** The next page in the same bucket. */
  next: CachedPage | undefined;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }
}

export class PageCache {
  readonly #file: PageFile | undefined;
  readonly #bytesMax: number;
  /** Invariant: their number is a power of two, and at least `#count`. */
  #buckets = bucketsOf(64);
  #count = 0;
  #bytes = 0;
  #hand = 0;
  #skipsLeft = 0;
  readonly #spare: CachedPage[] = [];
  readonly #values = new ValueMemory();
  /** The slots of all pages here. A walk through the pages of a large cache would stop the node. */
  readonly slots = new SlotSet();
  /** How many pages have left to make room. */
  evictions = 0;
  /** How many bytes here the file lacks. */
  unwrittenBytes = 0;
  /** These pages stay in memory. Invariant: together they take less than the bound. */
  locked: SlotSet | undefined;

  constructor(file: PageFile | undefined) {
    this.#file = file;
    this.#bytesMax = file?.storage.cacheBytes ?? Number.POSITIVE_INFINITY;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Includes free memory. This takes time for each page. */
  get allocatedBytes(): number {
    let bytes = this.#values.freeBytes + this.#spare.length * PAGE_BYTES;
    this.#forEach((page) => {
      bytes += page.bytes.buffer.byteLength;
    });
    return bytes;
  }

  /** Whether the cache is over its bound, because the disk refuses pages. */
  get isStuck(): boolean {
    return this.#skipsLeft > 0 && this.#bytes > this.#bytesMax;
  }

  find(slot: number): CachedPage | undefined {
    let page = this.#buckets[slot & (this.#buckets.length - 1)];
    while (page !== undefined && page.slot !== slot) page = page.next;
    return page;
  }

  /** @param content - It is copied. Without it, the result is a page of a tree with any content. */
  add(slot: number, version: number, content: Uint8Array | undefined, isInFile: boolean): CachedPage {
    const page = this.#memoryFor(content);
    page.slot = slot;
    page.version = version;
    page.group = 0;
    page.isInFile = isInFile;
    page.wasUsed = false;
    if (++this.#count > this.#buckets.length) this.#grow();
    this.#link(page);
    this.slots.add(slot, slotsFor(page.bytes.length));
    this.#bytes += page.bytes.length;
    if (!isInFile) this.unwrittenBytes += page.bytes.length;
    return page;
  }

  /** Nobody may read the page afterwards. */
  remove(page: CachedPage): void {
    const bucket = page.slot & (this.#buckets.length - 1);
    let before = this.#buckets[bucket];
    if (before === page) this.#buckets[bucket] = page.next;
    else {
      while (before !== undefined && before.next !== page) before = before.next;
      if (before !== undefined) before.next = page.next;
    }
    page.next = undefined;
    this.#count -= 1;
    this.slots.remove(page.slot, slotsFor(page.bytes.length));
    this.#bytes -= page.bytes.length;
    if (!page.isInFile) this.unwrittenBytes -= page.bytes.length;
    if (page.bytes.length !== PAGE_BYTES) this.#values.free(page.bytes);
    else if (this.#spare.length < SPARE_PAGES_MAX) this.#spare.push(page);
  }

  /** A version has only one content, so the page never changes again. @returns false if refused. */
  write(page: CachedPage): boolean {
    if (page.isInFile) return true;
    page.group = 0;
    page.isInFile = this.#file?.write(page, page.bytes) ?? false;
    if (page.isInFile) this.unwrittenBytes -= page.bytes.length;
    this.#skipsLeft = page.isInFile ? 0 : SKIPS_AFTER_REFUSAL;
    return page.isInFile;
  }

  /** Returns to the bound. Pages that the disk refuses stay. */
  trim(): void {
    for (let skips = 0; this.#bytes > this.#bytesMax && skips < TRIM_SKIPS_MAX;) {
      this.#hand = (this.#hand + 1) & (this.#buckets.length - 1);
      for (let page = this.#buckets[this.#hand], next = page?.next; page; page = next, next = page?.next) {
        if (page.wasUsed || this.locked?.has(page.slot) === true) page.wasUsed = false;
        else if ((!page.isInFile && --this.#skipsLeft > 0) || !this.write(page)) skips += 1;
        else {
          this.remove(page);
          this.evictions += 1;
        }
      }
    }
  }

  #forEach(visit: (page: CachedPage) => void): void {
    for (const first of this.#buckets) for (let page = first; page; page = page.next) visit(page);
  }

  #memoryFor(content: Uint8Array | undefined): CachedPage {
    if (content !== undefined && content.length !== PAGE_BYTES) return new CachedPage(this.#values.copyOf(content));
    const page = this.#spare.pop() ?? new CachedPage(new Uint8Array(PAGE_BYTES));
    if (content !== undefined) page.bytes.set(content);
    return page;
  }

  #link(page: CachedPage): void {
    const bucket = page.slot & (this.#buckets.length - 1);
    page.next = this.#buckets[bucket];
    this.#buckets[bucket] = page;
  }

  #grow(): void {
    const pages: CachedPage[] = [];
    this.#forEach((page) => void pages.push(page));
    this.#buckets = bucketsOf(2 * this.#buckets.length);
    for (const page of pages) this.#link(page);
  }
}

function bucketsOf(length: number): (CachedPage | undefined)[] {
  return new Array<CachedPage | undefined>(length).fill(undefined);
}
