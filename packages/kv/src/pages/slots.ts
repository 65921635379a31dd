/**
 * Decides which numbers pages get. A number is also a place in the page file, so it is called a
 * slot. A page of a tree takes one slot, and a long value takes several in a row.
 *
 * A set of slots is a bitmap, which has one byte for each 32 KiB of pages. So a whole version is
 * kept by one copy of the committed set, and no list of free pages has to be stored.
 */
import { assert } from "../errors.js";

/** The slots before this one hold the heads of the page file. */
export const FIRST_SLOT = 2;
/** This is 8 TiB of pages. */
const SLOTS_MAX = 2 ** 31;
/**
 * The search for free slots returns to the start when this part of all slots has been freed. So
 * pages gather at the start, which leaves rows for long values, and a search costs little.
 */
const RETURN_PART = 64;

export class SlotSet {
  #bits: Uint8Array;

  /** @param bits - This set owns them from now on. */
  constructor(bits: Uint8Array = new Uint8Array(0)) {
    this.#bits = bits;
  }

  /** Borrowed, and without the zeros at the end. */
  get bits(): Uint8Array {
    let length = this.#bits.length;
    while (length > 0 && this.#bits[length - 1] === 0) length--;
    return this.#bits.subarray(0, length);
  }

  /** This takes time for each slot. */
  get size(): number {
    return this.countBeyond(new SlotSet());
  }

  has(slot: number): boolean {
    return (this.byteAt(slot >>> 3) & (1 << (slot & 7))) !== 0;
  }

  byteAt(index: number): number {
    return index < this.#bits.length ? (this.#bits[index] ?? 0) : 0;
  }

  add(first: number, count: number): void {
    const bytes = ((first + count) >>> 3) + 1;
    if (bytes > this.#bits.length) {
      const longer = new Uint8Array(Math.ceil(1.25 * bytes) + 64);
      longer.set(this.#bits);
      this.#bits = longer;
    }
    for (let slot = first; slot < first + count; slot++)
      this.#bits[slot >>> 3] = this.byteAt(slot >>> 3) | (1 << (slot & 7));
  }

  remove(first: number, count: number): void {
    for (let slot = first; slot < first + count; slot++) this.removeBits(slot >>> 3, 1 << (slot & 7));
  }

  removeBits(index: number, bits: number): void {
    this.#bits[index] = this.byteAt(index) & ~bits;
  }

  /** The first row of this many slots, from `from` on, of which none is in the set. */
  gapFrom(from: number, count: number): number {
    let first = from;
    for (let slot = from; slot - first < count; slot++) {
      if (this.byteAt(slot >>> 3) === 0xff) slot |= 7;
      if (this.has(slot)) first = slot + 1;
    }
    return first;
  }

  /** How many of its slots the other set lacks. */
  countBeyond(other: SlotSet): number {
    let count = 0;
    for (let index = 0; index < this.#bits.length; index++)
      count += bitCount(this.byteAt(index) & ~other.byteAt(index));
    return count;
  }

  /** The slots that the other set has too, in order. Both sets may change meanwhile. */
  *sharedWith(other: SlotSet): Generator<number, void, undefined> {
    for (let index = 0; index < this.#bits.length; index++)
      for (let bits = this.byteAt(index) & other.byteAt(index); bits !== 0; bits &= bits - 1)
        yield 8 * index + 31 - Math.clz32(bits & -bits);
  }

  copy(): SlotSet {
    return new SlotSet(this.bits.slice());
  }
}

export class Slots {
  /** The slots of the committed version. */
  readonly #committed: SlotSet;
  /** Invariant: it includes `#committed` and all of `#pins`. */
  readonly #taken: SlotSet;
  readonly #pins: SlotSet[] = [];
  #takenCount: number;
  /** Where the searches for one slot and for a row continue. */
  #nextSingle = FIRST_SLOT;
  #nextRow = FIRST_SLOT;
  #freedSinceReturn = 0;

  constructor(committed = new SlotSet()) {
    this.#committed = committed;
    this.#taken = committed.copy();
    this.#takenCount = committed.size;
  }

  get committed(): Pick<SlotSet, "has" | "size" | "countBeyond" | "copy"> {
    return this.#committed;
  }

  get takenCount(): number {
    return this.#takenCount;
  }

  /** No slot from this one on is taken. */
  get end(): number {
    return Math.max(FIRST_SLOT, 8 * this.#taken.bits.length);
  }

  /** @returns the first of this many slots in a row. */
  take(count: number): number {
    if (this.#freedSinceReturn * RETURN_PART > this.#takenCount) {
      this.#freedSinceReturn = 0;
      this.#nextSingle = FIRST_SLOT;
      this.#nextRow = FIRST_SLOT;
    }
    const first = this.#taken.gapFrom(count === 1 ? this.#nextSingle : this.#nextRow, count);
    assert(first + count <= SLOTS_MAX, `a store has at most ${SLOTS_MAX} pages`);
    if (count === 1) this.#nextSingle = first + 1;
    else this.#nextRow = first + count;
    this.takeAt(first, count);
    return first;
  }

  takeAt(first: number, count: number): void {
    this.#taken.add(first, count);
    this.#takenCount += count;
  }

  /** Frees slots that are neither committed nor pinned. */
  free(first: number, count: number): void {
    this.#taken.remove(first, count);
    this.#takenCount -= count;
    this.#freedSinceReturn += count;
  }

  /** The committed version has these slots from now on. */
  commit(first: number, count: number): void {
    this.#committed.add(first, count);
  }

  /** The committed version no longer has these slots. @returns false if a pin still holds them. */
  retire(first: number, count: number): boolean {
    this.#committed.remove(first, count);
    for (const pin of this.#pins) if (pin.has(first)) return false;
    this.free(first, count);
    return true;
  }

  /** Keeps the slots of the committed version until `unpin`. The caller may add taken slots. */
  pin(): SlotSet {
    const pin = this.#committed.copy();
    this.#pins.push(pin);
    return pin;
  }

  /** @returns the slots that this has freed. */
  unpin(pin: SlotSet): SlotSet {
    this.#pins.splice(this.#pins.indexOf(pin), 1);
    const bits = new Uint8Array(pin.bits.length);
    for (let index = 0; index < bits.length; index++) {
      let freed = pin.byteAt(index) & ~this.#committed.byteAt(index);
      if (freed === 0) continue;
      for (const other of this.#pins) freed &= ~other.byteAt(index);
      bits[index] = freed;
      this.#taken.removeBits(index, freed);
      this.#takenCount -= bitCount(freed);
      this.#freedSinceReturn += bitCount(freed);
    }
    return new SlotSet(bits);
  }
}

function bitCount(byte: number): number {
  const pairs = byte - ((byte >>> 1) & 0x55);
  const fours = (pairs & 0x33) + ((pairs >>> 2) & 0x33);
  return (fours + (fours >>> 4)) & 0x0f;
}
