/**
 * Goes through committed entries for one page, forwards or backwards. It knows the next entry, what
 * to read from files for it, and when the page is full.
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { EntryRange } from "../../log/entry-reads.js";

/** A page ends once its items have this many bytes of JSON text. */
export const PAGE_BYTES_MAX = 1_048_576;
/** A page also ends after this many entries, even if it has no items. */
export const SCANNED_ENTRIES_MAX = 4_096;
/** A page also ends after this many bytes of entries. */
const SCANNED_BYTES_MAX = 4 * 1_048_576;

/** The size of one read from files. */
const READ_BYTES_MAX = 256 * 1024;
/**
 * The most entries in one read when the newest come first. The scan then begins with the last entry
 * of the read. A read of too many entries is full before it gets there.
 */
const READ_ENTRIES_MAX = 64;

/** Both ends are included. */
export interface SeqnoRange {
  readonly from: Seqno;
  readonly to: Seqno;
}

/** One page of an answer. `next` is where the next page begins; null when nothing is left. */
export interface Page extends SeqnoRange {
  /** JSON texts. */
  readonly items: readonly string[];
  readonly next: Seqno | null;
}

export class HistoryScan {
  readonly #range: SeqnoRange;
  readonly #committed: Seqno;
  readonly #newestFirst: boolean;
  readonly #itemsMax: number;
  readonly #items: string[] = [];
  #next: number;
  #pageBytes = 0;
  #scannedEntries = 0;
  #scannedBytes = 0;
  #read: readonly Uint8Array[] = [];
  #readFirst = 0;
  #readEntriesMax = READ_ENTRIES_MAX;

  /**
   * @param committed - The last committed entry. The scan ends there, even if the range is longer.
   */
  constructor(range: SeqnoRange, committed: Seqno, newestFirst: boolean, itemsMax: number) {
    this.#range = range;
    this.#committed = committed;
    this.#newestFirst = newestFirst;
    this.#itemsMax = itemsMax;
    this.#next = newestFirst ? range.to : range.from;
  }

  /** The next entry to look at; undefined when the page is full or nothing is left. */
  get next(): Seqno | undefined {
    const isFull =
      this.#items.length >= this.#itemsMax ||
      this.#pageBytes >= PAGE_BYTES_MAX ||
      this.#scannedEntries >= SCANNED_ENTRIES_MAX ||
      this.#scannedBytes >= SCANNED_BYTES_MAX;
    return isFull || !this.#isInside || this.#next > this.#committed ? undefined : seqno(this.#next);
  }

  /** Whether the scan has looked at any entry. If not, there is no page to send. */
  get hasMoved(): boolean {
    return this.#scannedEntries > 0;
  }

  get page(): Page {
    const { from, to } = this.#range;
    return { items: this.#items, from, to, next: this.#isInside ? seqno(this.#next) : null };
  }

  /** The bytes of the next entry, if they were read. */
  get buffered(): Uint8Array | undefined {
    return this.#read[this.#next - this.#readFirst];
  }

  /** What to read next. */
  get wanted(): EntryRange {
    if (!this.#newestFirst) {
      const through = Math.min(this.#range.to, this.#committed, this.#next + SCANNED_ENTRIES_MAX - 1);
      return { from: seqno(this.#next), through: seqno(through), bytesMax: READ_BYTES_MAX };
    }
    const readTo = this.#readFirst + this.#read.length;
    // If the last read was full before it reached the next entry, continue where it ended.
    const continues = this.#read.length > 0 && readTo <= this.#next;
    const first = continues ? readTo : Math.max(this.#range.from, this.#next - this.#readEntriesMax + 1);
    return { from: seqno(first), through: seqno(this.#next), bytesMax: READ_BYTES_MAX };
  }

  /** @param entries - At least one. @param first - The seqno of the first one. */
  handleRead(first: Seqno, entries: readonly Uint8Array[]): void {
    this.#readFirst = first;
    this.#read = entries;
    // The host stopped before the wanted entry, because the entries are large. So ask for fewer.
    const isShort = first + entries.length <= this.#next;
    if (this.#newestFirst && isShort) this.#readEntriesMax = Math.max(1, entries.length);
  }

  /** Moves past the next entry. @param item - Its JSON text, if it belongs on the page. */
  step(entryBytes: number, item: string | undefined): void {
    this.#scannedEntries += 1;
    this.#scannedBytes += entryBytes;
    this.#next += this.#newestFirst ? -1 : 1;
    if (item === undefined) return;
    this.#items.push(item);
    this.#pageBytes += item.length;
  }

  get #isInside(): boolean {
    return this.#next >= this.#range.from && this.#next <= this.#range.to;
  }
}
