/**
 * The latest writes, in a hash table of plain numbers. A `Map` with a string for each write takes
 * three times the memory, and the garbage collector copies each string twice.
 *
 * Writes are numbered from 1 and lie in a ring, so a new one replaces the oldest. Each bucket names
 * its newest write, and each write names the one before it in its bucket. A search ends at the
 * first number that has left the ring. zlib finds earlier strings in the same way.
 */
import { type Seqno, seqno } from "@sealane/wire";

/** So many writes take 5 MiB. */
export const RECENT_WRITES_MAX = 131_072;
/** A checkpoint keeps this many, which take 512 KiB. Each start reads them. */
export const SAVED_WRITES_MAX = 16_384;
const BUCKETS = RECENT_WRITES_MAX / 2;
/** The fields of a write. The seqno of a refused write is negative. */
const HIGH = 0;
const LOW = 1;
const CALLER = 2;
const SEQNO = 3;
const PREVIOUS = 4;
const FIELDS = 5;
const SAVED_FIELDS = 4;

/** 96 bits of a hash, in two halves. Senders must not be able to predict it. */
export interface Fingerprint {
  readonly high: number;
  readonly low: number;
}

export class RecentWrites {
  readonly #buckets = new Float64Array(BUCKETS);
  /** It doubles until it has its full size. */
  #ring = new Float64Array(256 * FIELDS);
  /** Invariant: the ring holds the writes after `#forgotten`, up to `#newest`. */
  #forgotten = 0;
  #newest = 0;
  #forgottenSeqno = 0;

  /** The seqno of the last write that has left the ring, or 0. */
  get forgottenSeqno(): number {
    return this.#forgottenSeqno;
  }

  /** @param from - The result of `save` in an earlier process. */
  constructor(from?: Uint8Array) {
    if (from === undefined) return;
    const data = new DataView(from.buffer, from.byteOffset, from.length);
    this.#forgottenSeqno = data.getFloat64(0);
    for (let start = 8; start < from.length; start += 8 * SAVED_FIELDS) {
      const field = (index: number): number => data.getFloat64(start + 8 * index);
      this.add({ high: field(HIGH), low: field(LOW) }, field(CALLER), seqno(Math.abs(field(SEQNO))), field(SEQNO) < 0);
    }
  }

  /**
   * Returns the newest writes up to a seqno, after the seqno of the last one that it leaves out.
   * @param forgottenSeqno - No write up to here is known.
   */
  save(upTo: Seqno, forgottenSeqno: number): Uint8Array {
    let last = this.#newest;
    while (last > this.#forgotten && Math.abs(this.#field(last, SEQNO)) > upTo) last--;
    const before = Math.max(this.#forgotten, last - SAVED_WRITES_MAX);
    const data = new DataView(new ArrayBuffer(8 + 8 * SAVED_FIELDS * (last - before)));
    const leftOut = before > this.#forgotten ? Math.abs(this.#field(before, SEQNO)) : this.#forgottenSeqno;
    data.setFloat64(0, Math.max(forgottenSeqno, leftOut));
    for (let write = before + 1, at = 8; write <= last; write++)
      for (let field = 0; field < SAVED_FIELDS; field++, at += 8) data.setFloat64(at, this.#field(write, field));
    return new Uint8Array(data.buffer);
  }

  /** @param at - Greater than the seqnos of all writes before. */
  add({ high, low }: Fingerprint, caller: number, at: Seqno, wasRefused: boolean): void {
    if (this.#newest - this.#forgotten === RECENT_WRITES_MAX) {
      this.#forgottenSeqno = Math.abs(this.#field(++this.#forgotten, SEQNO));
    }
    const start = startOf(++this.#newest);
    if (start === this.#ring.length) {
      const full = this.#ring;
      this.#ring = new Float64Array(2 * full.length);
      this.#ring.set(full);
    }
    this.#ring[start + HIGH] = high;
    this.#ring[start + LOW] = low;
    this.#ring[start + CALLER] = caller;
    this.#ring[start + SEQNO] = wasRefused ? -at : at;
    this.#ring[start + PREVIOUS] = this.#buckets[bucketOf(low)] ?? 0;
    this.#buckets[bucketOf(low)] = this.#newest;
  }

  /** Finds the newest write with this fingerprint whose caller fits. */
  find({ high, low }: Fingerprint, fits: (caller: number) => boolean): Seqno | "refused" | undefined {
    for (let write = this.#buckets[bucketOf(low)] ?? 0; write > this.#forgotten; write = this.#field(write, PREVIOUS)) {
      if (this.#field(write, HIGH) !== high || this.#field(write, LOW) !== low) continue;
      const at = this.#field(write, SEQNO);
      if (fits(this.#field(write, CALLER))) return at < 0 ? "refused" : seqno(at);
    }
    return undefined;
  }

  /** Removes the writes after this seqno. */
  rollback(to: Seqno): void {
    for (; this.#newest > this.#forgotten && Math.abs(this.#field(this.#newest, SEQNO)) > to; this.#newest--) {
      this.#buckets[bucketOf(this.#field(this.#newest, LOW))] = this.#field(this.#newest, PREVIOUS);
    }
  }

  #field(write: number, field: number): number {
    return this.#ring[startOf(write) + field] ?? 0;
  }
}

function startOf(write: number): number {
  return (write % RECENT_WRITES_MAX) * FIELDS;
}

function bucketOf(low: number): number {
  return low & (BUCKETS - 1);
}
