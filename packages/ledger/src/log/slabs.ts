/**
 * Keeps the entries of a node in memory, one copy of each. Entries are stored one after another in
 * large arrays, called slabs. The disk and all backups receive parts of a slab, not copies.
 *
 * Bytes that were handed out never change, not even after a rollback, because a socket or a queued
 * write may still use them. So a rollback closes the slab where it cuts, and new entries go to a
 * new slab. Memory is freed by whole slabs.
 */
import { assert } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { HashColumn } from "../tree/hash-column.js";

/**
 * Slabs double in size from the first value to the second, so that a short log needs little memory.
 * A longer entry gets its own slab.
 */
const SLAB_BYTES_MIN = 64 * 1024;
const SLAB_BYTES_MAX = 1024 * 1024;

interface Slab {
  readonly bytes: Uint8Array;
  readonly firstSeqno: number;
  // Invariant: entry firstSeqno + i occupies the bytes [ends[i - 1] ?? 0, ends[i]).
  readonly ends: number[];
  readonly digests: HashColumn;
  closed: boolean;
}

export class Slabs {
  // Invariant: slabs have consecutive seqnos, and every slab but the last holds at least one entry.
  #slabs: Slab[] = [];
  #lastSeqno: number;

  /** @param lastSeqno - The seqno before the first entry. */
  constructor(lastSeqno = 0) {
    this.#lastSeqno = lastSeqno;
  }

  /** The seqno of the first stored entry. Without entries, one more than `lastSeqno`. */
  get firstSeqno(): number {
    return this.#slabs[0]?.firstSeqno ?? this.#lastSeqno + 1;
  }

  get lastSeqno(): number {
    return this.#lastSeqno;
  }

  /** The size of all slabs. */
  get bytes(): number {
    return this.#slabs.reduce((sum, slab) => sum + slab.bytes.length, 0);
  }

  /**
   * Returns free memory for the next entry. Until `push` is called, `reserve` returns the same
   * memory again.
   */
  reserve(bytes: number): Uint8Array {
    const slab = this.#open(bytes);
    const start = slab.ends.at(-1) ?? 0;
    return slab.bytes.subarray(start, start + bytes);
  }

  /** Appends the entry that was written into the memory from `reserve(bytes)`. */
  push(bytes: number, digest: Uint8Array): void {
    const slab = this.#open(bytes);
    slab.ends.push((slab.ends.at(-1) ?? 0) + bytes);
    slab.digests.push(digest);
    this.#lastSeqno++;
  }

  /**
   * Returns the entries from `from` to `to`, inclusive, in one piece per slab. `undefined` unless
   * all are stored.
   */
  range(from: number, to: number): Uint8Array[] | undefined {
    if (from < this.firstSeqno || to > this.#lastSeqno) return undefined;
    const views: Uint8Array[] = [];
    for (let seqno = from; seqno <= to;) {
      const slab = this.#slabOf(seqno);
      const last = Math.min(to, slab.firstSeqno + slab.ends.length - 1);
      views.push(slab.bytes.subarray(slab.ends[seqno - slab.firstSeqno - 1] ?? 0, slab.ends[last - slab.firstSeqno]));
      seqno = last + 1;
    }
    return views;
  }

  /**
   * Returns the write set digests of these entries, concatenated. `undefined` unless all are
   * stored.
   */
  digests(from: number, to: number): Uint8Array | undefined {
    if (from < this.firstSeqno || to > this.#lastSeqno) return undefined;
    const digests = new Uint8Array(Math.max(0, to - from + 1) * DIGEST_BYTES);
    for (let seqno = from; seqno <= to;) {
      const slab = this.#slabOf(seqno);
      const last = Math.min(to, slab.firstSeqno + slab.ends.length - 1);
      digests.set(slab.digests.view(seqno - slab.firstSeqno, last - seqno + 1), (seqno - from) * DIGEST_BYTES);
      seqno = last + 1;
    }
    return digests;
  }

  /** Removes the entries after `seqno`. */
  rollback(seqno: number): void {
    assert(seqno >= this.firstSeqno - 1 && seqno <= this.#lastSeqno, "a rollback ends at a stored entry");
    for (let slab = this.#slabs.at(-1); slab !== undefined; slab = this.#slabs.at(-1)) {
      const kept = Math.max(0, seqno - slab.firstSeqno + 1);
      if (kept >= slab.ends.length && kept > 0) break;
      slab.ends.length = kept; // also removes a slab that was reserved and never used
      slab.digests.truncate(kept);
      slab.closed = true;
      if (kept > 0) break;
      this.#slabs.pop();
    }
    this.#lastSeqno = seqno;
  }

  /**
   * Frees whole slabs from the front while they end at or before `seqno` and all slabs together
   * have more than `bytesMax`.
   */
  release(seqno: number, bytesMax: number): void {
    let held = this.bytes;
    let count = 0;
    for (const slab of this.#slabs) {
      const last = slab.firstSeqno + slab.ends.length - 1;
      if (held <= bytesMax || slab.ends.length === 0 || last > seqno) break;
      held -= slab.bytes.length;
      count++;
    }
    this.#slabs.splice(0, count);
  }

  #open(bytes: number): Slab {
    const last = this.#slabs.at(-1);
    const used = last?.ends.at(-1) ?? 0;
    if (last !== undefined && !last.closed && used + bytes <= last.bytes.length) return last;
    if (last !== undefined && last.ends.length === 0) this.#slabs.pop(); // reserved, never used
    const capacity = Math.max(bytes, Math.min(SLAB_BYTES_MAX, Math.max(SLAB_BYTES_MIN, 2 * (last?.bytes.length ?? 0))));
    const slab = {
      bytes: new Uint8Array(capacity),
      firstSeqno: this.#lastSeqno + 1,
      ends: [],
      digests: new HashColumn(0),
      closed: false,
    };
    this.#slabs.push(slab);
    return slab;
  }

  /** Searches from the end, because most questions are about the newest entries. */
  #slabOf(seqno: number): Slab {
    const slab = this.#slabs.findLast(({ firstSeqno }) => firstSeqno <= seqno);
    assert(slab !== undefined && seqno < slab.firstSeqno + slab.ends.length, "the entry is stored");
    return slab;
  }
}
