/**
 * Reads and writes the fields of all binary messages: little-endian unsigned integers without
 * padding, and byte strings with their length in front.
 *
 * A `Reader` never allocates memory for a length that the input only claims. u64 fields are
 * JavaScript numbers. Every u64 of these protocols counts something, and no counter will reach
 * 2^53. A greater value is refused, not rounded.
 *
 * Neither class uses a DataView. V8 keeps a short array inside its heap, and a view would make it
 * allocate other memory for that array. This takes longer than to read a whole message.
 */
import { WireError } from "./base/errors.js";
import { type Seqno, VIEW_MAX, type View } from "./base/ids.js";

const TWO_POW_32 = 0x1_0000_0000;
/** The upper half of 2^53 − 1. */
const SAFE_HIGH_MAX = 0x1f_ffff;

/**
 * Reads one field after another. Each method throws `WireError` `truncated` when the input ends
 * too early. The parameter `field` names the field in that error.
 */
export class Reader {
  readonly #bytes: Uint8Array;
  // Invariant: 0 <= #offset <= #end <= #bytes.length.
  #offset = 0;
  #end: number;

  /** @param bytes - Borrowed. Byte strings that the reader returns share its memory. */
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#end = bytes.length;
  }

  /** How many bytes have been read. */
  get offset(): number {
    return this.#offset;
  }

  /** How many bytes are left. */
  get remaining(): number {
    return this.#end - this.#offset;
  }

  u8(field = "u8"): number {
    return this.#bytes[this.skip(1, field)] ?? 0;
  }

  u32(field = "u32"): number {
    return getU32(this.#bytes, this.skip(4, field));
  }

  /** @throws {WireError} `out-of-range` above 2^53 − 1. */
  u64(field = "u64"): number {
    const start = this.skip(8, field);
    const high = getU32(this.#bytes, start + 4);
    // V8 keeps the result of a product as a double, and with it each offset and seqno that follows.
    if (high === 0) return getU32(this.#bytes, start);
    if (high > SAFE_HIGH_MAX) throw new WireError("out-of-range", `${field} is above 2^53 - 1`);
    return high * TWO_POW_32 + getU32(this.#bytes, start);
  }

  /** Reads a u64 that is a seqno. @throws {WireError} `out-of-range` above 2^53 − 1. */
  seqno(field = "seqno"): Seqno {
    return this.u64(field) as Seqno; // u64 returns an integer from 0 to 2^53 - 1
  }

  /** Reads a u64 that is a view. @throws {WireError} `out-of-range` above 2^31 − 1. */
  view(field = "view"): View {
    const value = this.u64(field);
    if (value > VIEW_MAX) throw new WireError("out-of-range", `${field} is above 2^31 - 1`);
    return value as View; // an integer from 0 to VIEW_MAX, as checked
  }

  /** Reads a byte that is 0 or 1. @throws {WireError} `out-of-range` for another value. */
  flag(field = "flag"): boolean {
    const value = this.u8(field);
    if (value > 1) throw new WireError("out-of-range", `${field} is neither 0 nor 1`);
    return value === 1;
  }

  /** Reads the next `count` bytes, without a copy. */
  bytes(count: number, field = "bytes"): Uint8Array {
    const start = this.skip(count, field);
    return this.#bytes.subarray(start, start + count);
  }

  /**
   * Reads `u32 length ‖ bytes`, without a copy.
   * @throws {WireError} `too-large` when the length is above `bytesMax`.
   */
  blob32(bytesMax = Number.MAX_SAFE_INTEGER, field = "blob"): Uint8Array {
    return this.bytes(checkLength(this.u32(field), bytesMax, field), field);
  }

  /**
   * Reads `u64 length ‖ bytes`, without a copy.
   * @throws {WireError} `too-large` when the length is above `bytesMax`.
   */
  blob64(bytesMax = Number.MAX_SAFE_INTEGER, field = "blob"): Uint8Array {
    return this.bytes(checkLength(this.u64(field), bytesMax, field), field);
  }

  /** Reads everything that is left, without a copy. The result may be empty. */
  rest(): Uint8Array {
    return this.bytes(this.remaining);
  }

  /** Ends the input. @throws {WireError} `trailing` when something is left. */
  done(): void {
    if (this.remaining > 0) throw new WireError("trailing", `${this.remaining} bytes follow the last field`);
  }

  /** Ends the input after the next `count` bytes. */
  narrow(count: number, field = "bytes"): void {
    this.#offset = this.skip(count, field);
    this.#end = this.#offset + count;
  }

  /** Skips `count` bytes. @returns the offset where they start. */
  skip(count: number, field = "bytes"): number {
    if (count > this.remaining) {
      throw new WireError("truncated", `${field} needs ${count} bytes, but only ${this.remaining} are left`);
    }
    const start = this.#offset;
    this.#offset += count;
    return start;
  }
}

/**
 * Writes one field after another into memory that grows as needed. Each method returns the writer,
 * so calls can be chained. A number that does not fit its field throws a `RangeError`: that is a
 * bug in the caller.
 */
export class Writer {
  #bytes: Uint8Array;
  #length = 0;

  /** @param capacity - Bytes to reserve. If it is exact, `done` needs no copy. */
  constructor(capacity = 256) {
    this.#bytes = new Uint8Array(capacity);
  }

  /** How many bytes have been written. */
  get length(): number {
    return this.#length;
  }

  u8(value: number): this {
    checkUint(value, 0xff);
    const start = this.#grow(1); // before #bytes is used, because #grow may replace it
    this.#bytes[start] = value;
    return this;
  }

  u32(value: number): this {
    checkUint(value, 0xffff_ffff);
    const start = this.#grow(4);
    setU32(this.#bytes, start, value);
    return this;
  }

  /** @param value - At most 2^53 − 1. */
  u64(value: number): this {
    checkUint(value, Number.MAX_SAFE_INTEGER);
    const start = this.#grow(8);
    setU32(this.#bytes, start, value >>> 0);
    setU32(this.#bytes, start + 4, Math.floor(value / TWO_POW_32));
    return this;
  }

  /** Writes a view as a u64. */
  view(value: View): this {
    checkUint(value, VIEW_MAX);
    return this.u64(value);
  }

  /** Writes a copy of `bytes`, without a length. */
  bytes(bytes: Uint8Array): this {
    const start = this.#grow(bytes.length);
    this.#bytes.set(bytes, start);
    return this;
  }

  /** Writes `u32 length ‖ bytes`. */
  blob32(bytes: Uint8Array): this {
    return this.u32(bytes.length).bytes(bytes);
  }

  /** Writes `u32 length ‖ text`. @throws {RangeError} unless the text is ASCII. */
  ascii32(text: string): this {
    this.u32(text.length);
    const start = this.#grow(text.length);
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      if (code > 0x7f) throw new RangeError("expected ASCII");
      this.#bytes[start + index] = code;
    }
    return this;
  }

  /** Writes `u64 length ‖ bytes`. */
  blob64(bytes: Uint8Array): this {
    return this.u64(bytes.length).bytes(bytes);
  }

  /** Returns what was written. Do not use the writer afterwards: both may share memory. */
  done(): Uint8Array {
    return this.#length === this.#bytes.length ? this.#bytes : this.#bytes.slice(0, this.#length);
  }

  #grow(count: number): number {
    const start = this.#length;
    const end = start + count;
    if (end > this.#bytes.length) {
      const bytes = new Uint8Array(Math.max(end, 2 * this.#bytes.length));
      bytes.set(this.#bytes);
      this.#bytes = bytes;
    }
    this.#length = end;
    return start;
  }
}

/** Reads a little-endian u32. The caller must check that the four bytes are there. */
export function getU32(bytes: Uint8Array, at: number): number {
  const low = (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
  return (low | ((bytes[at + 3] ?? 0) << 24)) >>> 0;
}

/** Writes a little-endian u32. The caller must check that there is room for it. */
export function setU32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
  bytes[at + 2] = value >>> 16;
  bytes[at + 3] = value >>> 24;
}

function checkUint(value: number, max: number): void {
  if (!Number.isInteger(value) || value < 0 || value > max) {
    throw new RangeError(`expected an integer from 0 to ${max}, got ${value}`);
  }
}

function checkLength(length: number, bytesMax: number, field: string): number {
  if (length > bytesMax)
    throw new WireError("too-large", `${field} has ${length} bytes, but at most ${bytesMax} are allowed`);
  return length;
}
