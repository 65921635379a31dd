/**
 * The sizes of the last entries in the log, as running totals of 8 bytes each. They limit the bytes
 * in one message, and the bytes on their way to one peer. `BatchSize` alone cannot do that: it
 * follows the average size slowly, so many large entries after small ones would make a huge
 * message.
 *
 * Sizes are forgotten when entries are committed and far behind, so they take no more memory in a
 * longer log. The owner reports them again when it loads those entries.
 */
import { type Seqno, seqno } from "@sealane/wire";

/** The sizes of this many bytes of committed entries stay known. */
export const SIZED_BYTES_MIN = 64 * 1024 * 1024;

export class EntrySizes {
  /** Entries up to here have no known size. */
  #base: Seqno;
  /** The total at `#base`. */
  #baseTotal = 0;
  /**
   * Element i is the total at entry `#base + 1 + i`. Only the difference of two totals has a
   * meaning.
   */
  #totals: number[] = [];

  constructor(lastSeqno: Seqno = seqno(0), bytes: readonly number[] = []) {
    this.#base = seqno(lastSeqno - bytes.length);
    for (const size of bytes) this.append(size);
  }

  get all(): readonly number[] {
    return this.#totals.map((total, index) => total - (this.#totals[index - 1] ?? this.#baseTotal));
  }

  /** Whether the entry after `after` has a known size, or does not exist yet. */
  isKnownAfter(after: Seqno): boolean {
    return after >= this.#base;
  }

  /** Empties the list. The log continues after `base`. */
  startAfter(base: Seqno): void {
    this.#base = base;
    this.#baseTotal = 0;
    this.#totals = [];
  }

  append(bytes: number): void {
    this.#totals.push((this.#totals.at(-1) ?? this.#baseTotal) + bytes);
  }

  rollback(to: Seqno): void {
    if (to >= this.#base + this.#totals.length) return;
    this.#totals.length = Math.max(to - this.#base, 0);
    this.#base = seqno(Math.min(this.#base, to));
  }

  /**
   * Forgets the sizes of committed entries beyond `SIZED_BYTES_MIN`. It drops at least half of the
   * list or nothing, so moving the rest takes no extra time on average.
   */
  commit(to: Seqno): void {
    const half = seqno(this.#base + Math.ceil(this.#totals.length / 2));
    if (this.between(half, to) < SIZED_BYTES_MIN) return;
    let base = half;
    for (let high = to; base < high;) {
      const middle = seqno(base + Math.ceil((high - base) / 2));
      if (this.between(middle, to) >= SIZED_BYTES_MIN) base = middle;
      else high = seqno(middle - 1);
    }
    this.#baseTotal = this.#total(base);
    this.#totals = this.#totals.slice(base - this.#base);
    this.#base = base;
  }

  /** Size of the entries in `(after, to]`. `Infinity` if the size of one is unknown. */
  between(after: Seqno, to: Seqno): number {
    if (after >= to) return 0;
    return this.isKnownAfter(after) ? this.#total(to) - this.#total(after) : Number.POSITIVE_INFINITY;
  }

  /**
   * Finds how many entries from `start` on fit into `bytesMax` bytes. If the size of `start` is
   * unknown, they end with the last entry of unknown size.
   * @returns the seqno of the last one: at least `start`, at most `end`.
   */
  fitting(start: Seqno, end: Seqno, bytesMax: number): Seqno {
    if (start <= this.#base) return seqno(Math.min(end, this.#base));
    let low = start;
    let high = end;
    while (low < high) {
      const middle = seqno(low + Math.ceil((high - low) / 2));
      if (this.between(seqno(start - 1), middle) <= bytesMax) low = middle;
      else high = seqno(middle - 1);
    }
    return low;
  }

  #total(to: Seqno): number {
    const index = Math.min(to - this.#base, this.#totals.length) - 1;
    return this.#totals[index] ?? this.#baseTotal;
  }
}
