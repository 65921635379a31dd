/**
 * The memory of a store: numbered pages. A page never changes once the group of entries that wrote
 * it has ended. A later group writes a copy instead. So every version of the state stays complete,
 * as long as the pages that its successors replaced are kept.
 *
 * A replaced page is used again when no version that holds it can be read any more: the group that
 * replaced it is committed, and nobody has pinned an older version.
 */
import { assert } from "../errors.js";
import { clearPage, PAGE_BYTES, PAGE_ENTRIES_MAX } from "./page.js";
import { ValueMemory } from "./value-memory.js";

/** An empty leaf. Every empty map has this page. */
export const EMPTY = 0;
/** Then a page and an entry in it have one number below 2^32. This is 64 GiB of pages. */
const PAGES_MAX = 2 ** 32 / PAGE_ENTRIES_MAX;
/**
 * Free pages that stay allocated: 4 MiB, which writes use while they wait for their commit, and an
 * eighth of all pages.
 */
const SPARE_PAGES_MIN = 1_024;
const SPARE_PART = 8;
/**
 * A snapshot of a large state ends with tens of thousands of pages that nobody needs any more. To
 * free them all at once would take longer than a write should wait.
 */
const FREED_WITH_COMMIT = 512;
const NOTHING = new Uint8Array(0);

/**
 * What one group of entries did to the pages. A page that it created and replaced is in both.
 */
export interface PageChanges {
  /** The seqno of its first entry. */
  readonly at: number;
  readonly created: number[];
  readonly replaced: number[];
}

export class Pages {
  readonly #pages: Uint8Array[] = [];
  /** For each page, the first seqno of the group that created it. */
  readonly #createdAt: number[] = [];
  /** Free pages. */
  readonly #spare: number[] = [];
  /** Numbers without memory. */
  readonly #unused: number[] = [];
  readonly #values = new ValueMemory();
  #changes: PageChanges = { at: 0, created: [], replaced: [] };
  /** How many versions are pinned, and the seqno of the newest one. */
  #pins = 0;
  #pinnedTo = 0;
  /** Replaced pages that a pinned version holds, or held until a moment ago. */
  readonly #held: number[] = [];

  constructor() {
    const empty = new Uint8Array(PAGE_BYTES);
    clearPage(empty, 0);
    this.#pages.push(empty);
    this.#createdAt.push(-1);
  }

  /** How many bytes are allocated, including free pages. This takes time for each page. */
  get allocatedBytes(): number {
    return this.#pages.reduce((sum, page) => sum + page.buffer.byteLength, this.#values.freeBytes);
  }

  /** How many pages are neither free nor empty. */
  get usedPages(): number {
    return this.#pages.length - this.#spare.length - this.#unused.length - 1;
  }

  /** The bytes of a page. Only a page from `create` or `writable` may be changed. */
  at(page: number): Uint8Array {
    return this.#pages[page] ?? NOTHING;
  }

  /** All changes from now on belong to the group that begins at this seqno. */
  begin(at: number): PageChanges {
    this.#changes = { at, created: [], replaced: [] };
    return this.#changes;
  }

  create(level: number): number {
    const page = this.#spare.pop() ?? this.#take(new Uint8Array(PAGE_BYTES));
    clearPage(this.at(page), level);
    return this.#created(page);
  }

  /** Stores a value that needs a page of its own. The value is copied. */
  createValue(value: Uint8Array): number {
    return this.#created(this.#take(this.#values.copyOf(value)));
  }

  /** @returns the page if the current group has created it, and a copy otherwise. */
  writable(page: number): number {
    if (this.#createdAt[page] === this.#changes.at) return page;
    const copy = this.#spare.pop() ?? this.#take(new Uint8Array(PAGE_BYTES));
    this.at(copy).set(this.at(page));
    this.drop(page);
    return this.#created(copy);
  }

  /** The current version does not need this page any more. */
  drop(page: number): void {
    if (page !== EMPTY) this.#changes.replaced.push(page);
  }

  /** Undoes the changes of the newest group. */
  undo({ created }: PageChanges): void {
    for (const page of created) this.#free(page);
    this.#changes = { at: Number.NaN, created: [], replaced: [] }; // the pages of this seqno are gone
  }

  /** The group is committed, so nobody can return to the version before it. */
  commit({ replaced }: PageChanges): void {
    for (const page of replaced) {
      if (this.#pins > 0 && (this.#createdAt[page] ?? 0) <= this.#pinnedTo) this.#held.push(page);
      else this.#free(page);
    }
    if (this.#pins === 0) for (const page of this.#held.splice(-FREED_WITH_COMMIT)) this.#free(page);
  }

  /** Keeps the committed version at this seqno, until `unpin`. */
  pin(at: number): void {
    this.#pins += 1;
    this.#pinnedTo = Math.max(this.#pinnedTo, at);
  }

  /** The pages of this version are freed with the next commits. */
  unpin(): void {
    this.#pins -= 1;
  }

  #created(page: number): number {
    this.#createdAt[page] = this.#changes.at;
    this.#changes.created.push(page);
    return page;
  }

  #take(bytes: Uint8Array): number {
    const page = this.#unused.pop() ?? this.#pages.length;
    assert(page < PAGES_MAX, `a store has at most ${PAGES_MAX} pages`);
    this.#pages[page] = bytes;
    return page;
  }

  #free(page: number): void {
    if (this.at(page).length === PAGE_BYTES) this.#spare.push(page);
    else {
      this.#values.free(this.at(page));
      this.#release(page);
    }
    while (this.#spare.length > SPARE_PAGES_MIN + (this.#pages.length - this.#unused.length) / SPARE_PART)
      this.#release(this.#spare.pop() ?? EMPTY);
  }

  #release(page: number): void {
    this.#pages[page] = NOTHING;
    this.#unused.push(page);
  }
}
