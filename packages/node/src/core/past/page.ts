/** Fills one page with items, forwards or backwards, and knows where the next page begins. */
import type { DecodedEntry } from "@sealane/ledger";
import { Effort, needed, type Search } from "./searches.js";

/** A page ends once its items have this many bytes of JSON text. */
export const PAGE_BYTES_MAX = 1_048_576;
/** A page also ends after this many entries, even if it has no items. */
export const SCANNED_ENTRIES_MAX = 4_096;

export interface PageOrder {
  /** Both ends are included. */
  readonly from: number;
  readonly to: number;
  readonly newestFirst: boolean;
  readonly itemsMax: number;
  /**
   * The JSON text for an entry; undefined when the page leaves it out.
   * @throws RequestError `too-large`.
   */
  item(entry: DecodedEntry): string | undefined;
}

export class Page {
  readonly order: PageOrder;
  /** The last entry that the page can have. The range may end later, but that is not committed. */
  readonly last: number;
  /** JSON texts. */
  readonly items: string[] = [];
  readonly #effort = new Effort(SCANNED_ENTRIES_MAX);
  #at: number;
  #bytes = 0;

  constructor(order: PageOrder, committed: number) {
    this.order = order;
    this.last = Math.min(order.to, committed);
    this.#at = order.newestFirst ? order.to : order.from;
  }

  /** The next entry to look at. The page has all items before it. */
  get at(): number {
    return this.#at;
  }

  /** Where the next page begins; null when nothing is left. */
  get next(): number | null {
    return this.#at >= this.order.from && this.#at <= this.order.to ? this.#at : null;
  }

  /** Whether the page is not full, and entries are left. */
  get isOpen(): boolean {
    const isFull = this.items.length >= this.order.itemsMax || this.#bytes >= PAGE_BYTES_MAX || this.#effort.isSpent;
    return !isFull && this.#at >= this.order.from && this.#at <= this.last;
  }

  /** If not, there is no page to send. */
  get hasMoved(): boolean {
    const { newestFirst, from, to } = this.order;
    return this.#at !== (newestFirst ? to : from);
  }

  /** Moves past an entry. No entry between `at` and this one may have an item. */
  take(entry: DecodedEntry): void {
    const item = this.order.item(entry);
    this.#effort.count(entry);
    this.#at = entry.seqno + (this.order.newestFirst ? -1 : 1);
    if (item === undefined) return;
    this.items.push(item);
    this.#bytes += item.length;
  }

  /** Moves past entries that have no items, unless the page is full. */
  skipTo(at: number): void {
    if (!this.isOpen) return;
    this.#at = this.order.newestFirst ? Math.min(this.#at, at) : Math.max(this.#at, Math.min(at, this.last + 1));
  }
}

/** Looks at one entry after the other, up to or down to `end`. */
export function* scan(page: Page, end = page.order.newestFirst ? page.order.from : page.last): Search<void> {
  const direction = page.order.newestFirst ? -1 : 1;
  while (page.isOpen && direction * (end - page.at) >= 0) page.take(yield* needed(page.at, end));
}
