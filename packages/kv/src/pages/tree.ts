/**
 * A B+ tree of pages: the keys of one map in order, with their values. `put` and `remove` return a
 * new root, and the old root still has the old state (`Pages` says for how long). So a root is a
 * version of the map, and it costs nothing to keep one.
 */
import type { TxId } from "@sealane/wire";
import { compareKeys } from "../key-id.js";
import {
  childAt,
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
  valuePageAt,
} from "./page.js";
import { EMPTY, type Pages } from "./pages.js";

/** A page that is less full than this is joined with a neighbour, if both fit into one page. */
const JOIN_BYTES = PAGE_BYTES / 3;
const NO_KEY = new Uint8Array(0);

/**
 * Where an entry is: its page and its index there, in one number. It stays valid as long as its
 * version.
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
  readonly root: number;
  /** The length of the value that the key had before. Undefined for a new key. */
  readonly replacedBytes: number | undefined;
}

/** The page to the right of one that was split, and the first key that belongs there. */
interface Split {
  readonly key: Uint8Array;
  readonly page: number;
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
  find(root: number, key: Uint8Array): EntryAddress | undefined {
    for (let number = root; ; ) {
      const page = this.#pages.at(number);
      const found = search(page, key);
      if (levelOf(page) === 0) return found < 0 ? undefined : number * PAGE_ENTRIES_MAX + found;
      number = childAt(page, childIndex(found));
    }
  }

  /** Finds the first keys from `from` on. */
  runFrom(root: number, from: Uint8Array): Run {
    let next: Uint8Array | undefined;
    for (let number = root; ; ) {
      const page = this.#pages.at(number);
      const found = search(page, from);
      if (levelOf(page) === 0) {
        const index = found < 0 ? ~found : found;
        return { first: number * PAGE_ENTRIES_MAX + index, count: countOf(page) - index, next: next?.slice() };
      }
      const index = childIndex(found);
      if (index + 1 < countOf(page)) next = keyAt(page, index + 1);
      number = childAt(page, index);
    }
  }

  /** Finds the last keys before `before`, or the last ones of all. */
  runBefore(root: number, before: Uint8Array | undefined): Run {
    let next: Uint8Array | undefined;
    for (let number = root; ; ) {
      const page = this.#pages.at(number);
      const found = before === undefined ? ~countOf(page) : search(page, before);
      const smaller = found < 0 ? ~found : found;
      if (levelOf(page) === 0) return { first: number * PAGE_ENTRIES_MAX, count: smaller, next: next?.slice() };
      if (smaller > 1) next = keyAt(page, smaller - 1);
      number = childAt(page, smaller - 1);
    }
  }

  /** All places of a version, in the order of their keys. The version must stay while this runs. */
  *places(root: number): Generator<EntryAddress, void, undefined> {
    const page = this.#pages.at(root);
    const isLeaf = levelOf(page) === 0;
    for (let index = 0; index < countOf(page); index++) {
      if (isLeaf) yield root * PAGE_ENTRIES_MAX + index;
      else yield* this.places(childAt(page, index));
    }
  }

  /** The key at a place. Borrowed, like the value: copy it before the next change. */
  keyAt(place: EntryAddress): Uint8Array {
    return keyAt(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  valueAt(place: EntryAddress): Uint8Array {
    return this.#valueIn(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  /** The transaction that wrote the value. */
  txIdAt(place: EntryAddress): TxId {
    return txIdAt(this.#pageOf(place), place % PAGE_ENTRIES_MAX);
  }

  /** Sets the value of a key. Key and value are copied. */
  put(root: number, key: Uint8Array, value: Uint8Array, txId: TxId): Written {
    this.#replacedBytes = undefined;
    const page = this.#put(root, key, value, txId, true);
    const replacedBytes = this.#replacedBytes;
    const split = this.#takeSplit();
    if (split === undefined) return { root: page, replacedBytes };
    const top = this.#pages.create(levelOf(this.#pages.at(page)) + 1);
    insertEntry(this.#pages.at(top), 0, this.#entries.inner(NO_KEY, page));
    insertEntry(this.#pages.at(top), 1, this.#entries.inner(split.key, split.page));
    return { root: top, replacedBytes };
  }

  /** Removes a key, which must exist. @returns the new root. */
  remove(root: number, key: Uint8Array): number {
    let top = this.#remove(root, key);
    for (;;) {
      const page = this.#pages.at(top);
      const count = countOf(page);
      if (count > 1 || (count === 1 && levelOf(page) === 0)) return top;
      this.#pages.drop(top);
      if (count === 0) return EMPTY;
      top = childAt(page, 0);
    }
  }

  /** @param isLast - Whether this page has the greatest keys of its level. */
  #put(number: number, key: Uint8Array, value: Uint8Array, txId: TxId, isLast: boolean): number {
    const own = this.#pages.writable(number);
    const page = this.#pages.at(own);
    const found = search(page, key);
    if (levelOf(page) === 0) {
      if (found >= 0 && overwriteValue(page, found, txId, value)) {
        this.#replacedBytes = value.length;
        return own;
      }
      if (found >= 0) {
        this.#replacedBytes = this.#valueIn(page, found).length;
        this.#dropValue(page, found);
        removeEntry(page, found);
      }
      const stored = isLongValue(value) ? this.#pages.createValue(value) : value;
      this.#add(page, found < 0 ? ~found : found, this.#entries.leaf(key, txId, stored), isLast);
      return own;
    }
    const index = childIndex(found);
    const isLastChild = isLast && index + 1 === countOf(page);
    setChild(page, index, this.#put(childAt(page, index), key, value, txId, isLastChild));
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
    copyEntries(this.#wide, middle, count + 1, this.#pages.at(right));
    const first = keyAt(this.#wide, middle);
    const key = level === 0 ? shortestAfter(keyAt(this.#wide, middle - 1), first) : first.slice();
    this.#split = { key, page: right };
  }

  #remove(number: number, key: Uint8Array): number {
    const own = this.#pages.writable(number);
    const page = this.#pages.at(own);
    const found = search(page, key);
    if (levelOf(page) === 0) {
      this.#dropValue(page, found);
      removeEntry(page, found);
      return own;
    }
    const index = childIndex(found);
    const child = this.#remove(childAt(page, index), key);
    setChild(page, index, child);
    if (countOf(this.#pages.at(child)) === 0) {
      this.#pages.drop(child);
      removeEntry(page, index);
    } else if (usedBytes(this.#pages.at(child)) < JOIN_BYTES && countOf(page) > 1) {
      this.#join(page, Math.max(0, index - 1));
    }
    return own;
  }

  /** Joins the child at `index` with the next one, if one page can hold both. */
  #join(page: Uint8Array, index: number): void {
    const right = childAt(page, index + 1);
    const source = this.#pages.at(right);
    const key = keyAt(page, index + 1).slice();
    const count = countOf(source);
    if (!hasRoom(this.#pages.at(childAt(page, index)), usedBytes(source) + key.length, count)) return;
    const left = this.#pages.writable(childAt(page, index));
    const target = this.#pages.at(left);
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

  #valueIn(page: Uint8Array, index: number): Uint8Array {
    const apart = valuePageAt(page, index);
    return apart === undefined ? valueAt(page, index) : this.#pages.at(apart);
  }

  #dropValue(page: Uint8Array, index: number): void {
    const apart = valuePageAt(page, index);
    if (apart !== undefined) this.#pages.drop(apart);
  }

  #takeSplit(): Split | undefined {
    const split = this.#split;
    this.#split = undefined;
    return split;
  }

  #pageOf(place: EntryAddress): Uint8Array {
    return this.#pages.at(Math.floor(place / PAGE_ENTRIES_MAX));
  }
}

/** @param found - What `search` returned for an inner page. */
function childIndex(found: number): number {
  return found < 0 ? ~found - 1 : found;
}

/** The shortest key that is greater than `a` and at most `b`. So inner pages stay small. */
function shortestAfter(a: Uint8Array, b: Uint8Array): Uint8Array {
  let length = 1;
  while (compareKeys(b.subarray(0, length), a) <= 0) length++;
  return b.slice(0, length);
}
