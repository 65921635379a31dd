/**
 * Builds a tree from its leaves up, out of entries in the order of their keys. Each page is filled
 * and then written once, and none is read.
 */
import { compareKeys } from "../key-id.js";
import { clearPage, countOf, EntryWriter, hasRoom, insertEntry, keyAt, keyOfEntry, PAGE_BYTES } from "../pages/page.js";
import type { PageRef } from "../pages/page-file.js";
import { EMPTY, type Pages } from "../pages/pages.js";
import { shortestAfter } from "../pages/tree.js";

/** The last page of a level, and the key that will lead to it. */
interface OpenPage {
  readonly bytes: Uint8Array;
  key: Uint8Array;
}

export class TreeBuilder {
  readonly #pages: Pages;
  readonly #entries = new EntryWriter();
  /** The leaf comes first. */
  readonly #levels: OpenPage[] = [];

  constructor(pages: Pages) {
    this.#pages = pages;
  }

  /** @param entry - That of a leaf. @returns false unless its key is greater than all before it. */
  add(entry: Uint8Array): boolean {
    const leaf = this.#open(0);
    const count = countOf(leaf.bytes);
    if (count > 0) {
      const last = keyAt(leaf.bytes, count - 1);
      const key = keyOfEntry(entry);
      if (compareKeys(last, key) >= 0) return false;
      if (!hasRoom(leaf.bytes, entry.length)) this.#close(0, shortestAfter(last, key));
    }
    insertEntry(leaf.bytes, countOf(leaf.bytes), entry);
    return true;
  }

  /** @returns the root. The next entry begins another tree. */
  end(): PageRef {
    for (let level = 0; level < this.#levels.length - 1; level++) this.#close(level, new Uint8Array(0));
    const top = this.#levels.splice(0).at(-1);
    return top === undefined ? EMPTY : this.#pages.createCommitted(top.bytes);
  }

  /** Stores the open page of a level, and begins the one to which `next` leads. */
  #close(level: number, next: Uint8Array): void {
    const page = this.#open(level);
    const stored = this.#pages.createCommitted(page.bytes);
    const parent = this.#open(level + 1);
    if (!hasRoom(parent.bytes, this.#entries.inner(page.key, stored).length)) this.#close(level + 1, page.key);
    insertEntry(parent.bytes, countOf(parent.bytes), this.#entries.inner(page.key, stored));
    clearPage(page.bytes, level);
    page.key = next;
  }

  #open(level: number): OpenPage {
    let page = this.#levels[level];
    if (page === undefined) {
      page = { bytes: new Uint8Array(PAGE_BYTES), key: new Uint8Array(0) };
      clearPage(page.bytes, level);
      this.#levels[level] = page;
    }
    return page;
  }
}
