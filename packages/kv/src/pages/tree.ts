/**
 * A B+ tree of pages: the keys of one map in order, with their values. `put` and `remove` return a
 * new root, and the old root still has the old state (`Pages` says for how long). So a root is a
 * version of the map, and it costs nothing to keep one.
 *
 * Each search and each change first lets the cache return to its bound. Until it ends, all pages
 * that it has read stay in memory. Each of them may throw `LostPageError`.
 */
import type { TxId } from "@sealane/wire";
import { assert } from "../errors.js";
import { compareKeys } from "../key-id.js";
import {
  childAt,
  childSlotAt,
  clearPage,
  copyEntries,
  countOf,
  EntryWriter,
  hasRoom,
  insertEntry,
  isLongValue,
  keyAt,
  levelOf,
  middleOf,
  overwriteValue,
  PAGE_BYTES,
  PAGE_ENTRIES_MAX,
  removeEntry,
  search,
  setChild,
  txIdAt,
  usedBytes,
  valueAt,
  valueBytesAt,
  valuePageAt,
} from "./page.js";
import type { Page } from "./page-cache.js";
import type { PageRef } from "./page-file.js";
import { EMPTY, type Pages } from "./pages.js";

/** A page that is less full than this is joined with a neighbour, if both fit into one page. */
const JOIN_BYTES = PAGE_BYTES / 3;
const NO_KEY = new Uint8Array(0);

/**
 * Where an entry is: its page and its index there, in one number. It stays valid as long as its
 * version, and until the cache evicts a page.
 */
export type EntryAddress = number;

/** Some neighbouring entries: those of one leaf that are on the wanted side of a key. */
export interface Run {
  readonly first: EntryAddress;
  readonly count: number;
  /** The key from which on, or before which, the next run continues. Undefined after the last. */
  readonly next: Uint8Array | undefined;
}

/** The result of a `put`. */
export interface Written {
  readonly root: PageRef;
  /** The length of the value that the key had before. Undefined for a new key. */
  readonly replacedBytes: number | undefined;
}

/** The page to the right of one that was split, and the first key that belongs there. */
interface Split {
  readonly key: Uint8Array;
  readonly page: Page;
}

export class Tree {
  readonly #pages: Pages;
  readonly #entries = new EntryWriter();
  /** For a moment, this holds all entries of a page that becomes two. */
  readonly #wide = new Uint8Array(2 * PAGE_BYTES);
  /** What the last `#put` or `#add` has split off. */
  #split: Split | undefined;
  /** The length of the value that the last `#put` has replaced. */
  #replacedBytes: number | undefined;

  constructor(pages: Pages) {
    this.#pages = pages;
  }

  /** Finds a key, or undefined. */
  find(root: PageRef, key: Uint8Array): EntryAddress | undefined {
    for (let page = this.#enter(root); ;) {
      const found = search(page.bytes, key);
      if (levelOf(page.bytes) === 0) return found < 0 ? undefined : page.slot * PAGE_ENTRIES_MAX + found;
      page = this.#child(page.bytes, childIndex(found));
    }
  }

  /** Finds the first keys from `from` on. */
  runFrom(root: PageRef, from: Uint8Array): Run {
    let next: Uint8Array | undefined;
    for (let page = this.#enter(root); ;) {
      const { slot, bytes } = page;
      const found = search(bytes, from);
      if (levelOf(bytes) === 0) {
        const index = found < 0 ? ~found : found;
        return { first: slot * PAGE_ENTRIES_MAX + index, count: countOf(bytes) - index, next: next?.slice() };
      }
      const index = childIndex(found);
      if (index + 1 < countOf(bytes)) next = keyAt(bytes, index + 1);
      page = this.#child(bytes, index);
    }
  }

  /** Finds the last keys before `before`, or the last ones of all. */
  runBefore(root: PageRef, before: Uint8Array | undefined): Run {
    let next: Uint8Array | undefined;
    for (let page = this.#enter(root); ;) {
      const { slot, bytes } = page;
      const found = before === undefined ? ~countOf(bytes) : search(bytes, before);
      const smaller = found < 0 ? ~found : found;
      if (levelOf(bytes) === 0) return { first: slot * PAGE_ENTRIES_MAX, count: smaller, next: next?.slice() };
      if (smaller > 1) next = keyAt(bytes, smaller - 1);
      page = this.#child(bytes, smaller - 1);
    }
  }

  /** All places of a locked version, in the order of their keys. */
  *places(root: PageRef): Generator<EntryAddress, void, undefined> {
    const { slot, bytes } = this.#pages.at(root);
    const isLeaf = levelOf(bytes) === 0;
    for (let index = 0; index < countOf(bytes); index++) {
      if (isLeaf) yield slot * PAGE_ENTRIES_MAX + index;
      else yield* this.places(childAt(bytes, index));
    }
  }

  /** The key at a place. Borrowed, like the value: copy it before the next search or change. */
  keyAt(place: EntryAddress): Uint8Array {
    return keyAt(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  /** For a long value, this may evict pages. So ask for it last. */
  valueAt(place: EntryAddress): Uint8Array {
    const page = this.#pageOf(place);
    const index = place % PAGE_ENTRIES_MAX;
    const apart = valuePageAt(page, index);
    return apart === undefined ? valueAt(page, index) : this.#enter(apart, valueBytesAt(page, index)).bytes;
  }

  valueBytesAt(place: EntryAddress): number {
    return valueBytesAt(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  /** The transaction that wrote the value. */
  txIdAt(place: EntryAddress): TxId {
    return txIdAt(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  /** Sets the value of a key. Key and value are copied. */
  put(root: PageRef, key: Uint8Array, value: Uint8Array, txId: TxId): Written {
    this.#replacedBytes = undefined;
    const page = this.#put(this.#enter(root), key, value, txId, true);
    const replacedBytes = this.#replacedBytes;
    const split = this.#takeSplit();
    if (split === undefined) return { root: rootAt(page, root), replacedBytes };
    const top = this.#pages.create(levelOf(page.bytes) + 1);
    insertEntry(top.bytes, 0, this.#entries.inner(NO_KEY, page));
    insertEntry(top.bytes, 1, this.#entries.inner(split.key, split.page));
    return { root: rootAt(top, root), replacedBytes };
  }

  /** Removes a key, which must exist. @returns the new root. */
  remove(root: PageRef, key: Uint8Array): PageRef {
    for (let top = this.#remove(this.#enter(root), key); ; top = this.#child(top.bytes, 0)) {
      const count = countOf(top.bytes);
      if (count > 1 || (count === 1 && levelOf(top.bytes) === 0)) return rootAt(top, root);
      this.#pages.drop(top.slot);
      if (count === 0) return EMPTY;
    }
  }

  #enter(ref: PageRef, length?: number): Page {
    this.#pages.cache.trim();
    return this.#pages.at(ref, length);
  }

  #child(page: Uint8Array, index: number): Page {
    return this.#pages.cached(childSlotAt(page, index)) ?? this.#pages.at(childAt(page, index));
  }

  /** @param isLast - Whether this page has the greatest keys of its level. */
  #put(given: Page, key: Uint8Array, value: Uint8Array, txId: TxId, isLast: boolean): Page {
    const own = this.#pages.writable(given);
    const page = own.bytes;
    const found = search(page, key);
    if (levelOf(page) === 0) {
      if (found >= 0) this.#replacedBytes = valueBytesAt(page, found);
      if (found >= 0 && overwriteValue(page, found, txId, value)) return own;
      if (found >= 0) this.#removeFromLeaf(page, found);
      const apart = isLongValue(key, value) ? this.#pages.createValue(value) : undefined;
      this.#add(page, found < 0 ? ~found : found, this.#entries.leaf(key, txId, value, apart), isLast);
      return own;
    }
    const index = childIndex(found);
    const isLastChild = isLast && index + 1 === countOf(page);
    const before = this.#child(page, index);
    const child = this.#put(before, key, value, txId, isLastChild);
    if (child !== before) setChild(page, index, child);
    const split = this.#takeSplit();
    if (split !== undefined) this.#add(page, index + 1, this.#entries.inner(split.key, split.page), isLastChild);
    return own;
  }

  /** Inserts an entry. If the page is full, half of it moves to a new page. */
  #add(page: Uint8Array, index: number, entry: Uint8Array, isLast: boolean): void {
    if (hasRoom(page, entry.length)) {
      insertEntry(page, index, entry);
      return;
    }
    const level = levelOf(page);
    const count = countOf(page);
    clearPage(this.#wide, level);
    copyEntries(page, 0, count, this.#wide);
    insertEntry(this.#wide, index, entry);
    // Keys often come in ascending order. Then nothing else will be added to the page, so it stays
    // full.
    const middle = isLast && index === count ? count : middleOf(this.#wide);
    const right = this.#pages.create(level);
    clearPage(page, level);
    copyEntries(this.#wide, 0, middle, page);
    copyEntries(this.#wide, middle, count + 1, right.bytes);
    const first = keyAt(this.#wide, middle);
    const key = level === 0 ? shortestAfter(keyAt(this.#wide, middle - 1), first) : first.slice();
    this.#split = { key, page: right };
  }

  #remove(given: Page, key: Uint8Array): Page {
    const own = this.#pages.writable(given);
    const page = own.bytes;
    const found = search(page, key);
    if (levelOf(page) === 0) {
      this.#removeFromLeaf(page, found);
      return own;
    }
    const index = childIndex(found);
    const child = this.#remove(this.#child(page, index), key);
    setChild(page, index, child);
    if (countOf(child.bytes) === 0) {
      this.#pages.drop(child.slot);
      removeEntry(page, index);
    } else if (usedBytes(child.bytes) < JOIN_BYTES && countOf(page) > 1) {
      this.#join(page, Math.max(0, index - 1));
    }
    return own;
  }

  /** Joins the child at `index` with the next one, if one page can hold both. */
  #join(page: Uint8Array, index: number): void {
    const { slot: right, bytes: source } = this.#child(page, index + 1);
    const key = keyAt(page, index + 1).slice();
    const count = countOf(source);
    if (!hasRoom(this.#child(page, index).bytes, usedBytes(source) + key.length, count)) return;
    const left = this.#pages.writable(this.#child(page, index));
    const target = left.bytes;
    if (levelOf(source) === 0) {
      copyEntries(source, 0, count, target);
    } else {
      // Nobody looked at the first key of this page, so it may be wrong for the joined page.
      insertEntry(target, countOf(target), this.#entries.inner(key, childAt(source, 0)));
      copyEntries(source, 1, count, target);
    }
    this.#pages.drop(right);
    setChild(page, index, left);
    removeEntry(page, index + 1);
  }

  #removeFromLeaf(page: Uint8Array, index: number): void {
    const apart = valuePageAt(page, index);
    if (apart !== undefined) this.#pages.drop(apart.slot, valueBytesAt(page, index));
    removeEntry(page, index);
  }

  #takeSplit(): Split | undefined {
    const split = this.#split;
    this.#split = undefined;
    return split;
  }

  #pageOf(place: EntryAddress): Uint8Array {
    const page = this.#pages.cached(Math.floor(place / PAGE_ENTRIES_MAX));
    assert(page !== undefined, "a place is used before its page is evicted");
    return page.bytes;
  }
}

/** The cache uses the object of a page again, so a root must be another one. */
function rootAt({ slot, version }: Page, before: PageRef): PageRef {
  return slot === before.slot ? before : { slot, version };
}

/** @param found - What `search` returned for an inner page. */
function childIndex(found: number): number {
  return found < 0 ? ~found - 1 : found;
}

/** The shortest key that is greater than `a` and at most `b`. So inner pages stay small. */
export function shortestAfter(a: Uint8Array, b: Uint8Array): Uint8Array {
  let length = 1;
  while (compareKeys(b.subarray(0, length), a) <= 0) length++;
  return b.slice(0, length);
}
