/**
 * Reads CBOR (RFC 8949) when the expected structure is known. The reader is strict: it accepts only
 * the shortest form of a number, no indefinite lengths and no extra bytes. It neither recurses nor
 * allocates memory for a length that the input claims, so hostile input costs little.
 */
import { fromUtf8 } from "@sealane/wire";

/**
 * The bytes are not the expected CBOR. Callers in this package handle this error. No user sees its
 * message, and web pages load this file, so the messages are short.
 */
export class CborError extends Error {
  override readonly name = "CborError";
}

const UNSIGNED = 0;
const NEGATIVE = 1;
const BYTES = 2;
const TEXT = 3;
const ARRAY = 4;
const MAP = 5;
const TAG = 6;
const FALSE = 0xf4;
const TRUE = 0xf5;
const NULL = 0xf6;

/** For each member of a map, its key and a function that reads its value. */
type Members<Values> = { [At in keyof Values]: readonly [key: number | string, read: () => Values[At]] };

export class CborReader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Reads an integer from −2^53 to 2^53 − 1. */
  integer(): number {
    const negative = this.#peek() >> 5 === NEGATIVE;
    const value = this.#head(negative ? NEGATIVE : UNSIGNED);
    return negative ? -1 - value : value;
  }

  /** Reads a byte string, without a copy. */
  bytes(length?: number): Uint8Array {
    const found = this.#head(BYTES);
    if (length !== undefined && found !== length) throw new CborError("unexpected length");
    return this.#take(found);
  }

  text(): string {
    const bytes = this.#take(this.#head(TEXT));
    try {
      return fromUtf8(bytes);
    } catch {
      throw new CborError("a text is not valid UTF-8");
    }
  }

  /** Reads the head of an array. @returns the number of items that follow. */
  array(): number {
    return this.#head(ARRAY);
  }

  boolean(): boolean {
    const byte = this.#peek();
    if (byte !== FALSE && byte !== TRUE) throw new CborError("unexpected type");
    this.#offset++;
    return byte === TRUE;
  }

  null(): void {
    if (this.#peek() !== NULL) throw new CborError("unexpected type");
    this.#offset++;
  }

  /**
   * Reads the head of an array or map with exactly `count` items, or a tag whose number is `count`.
   */
  expect(what: "array" | "map" | "tag", count: number): void {
    const found = this.#head(what === "array" ? ARRAY : what === "map" ? MAP : TAG);
    if (found !== count) throw new CborError("unexpected length");
  }

  /** Reads an integer or text that must have this value. */
  expectItem(item: number | string): void {
    if (this.#key() !== item) throw new CborError("unexpected item");
  }

  /**
   * Reads a map that has exactly these keys, each once and in any order.
   * @returns the values in the order of the arguments.
   */
  map<Values extends unknown[]>(...members: Members<Values>): Values {
    this.expect("map", members.length);
    const values: unknown[] = [];
    for (const _ of members) {
      const key = this.#key();
      const at = members.findIndex((member) => member[0] === key);
      if (at < 0 || at in values) throw new CborError("unexpected item");
      values[at] = members[at]?.[1]();
    }
    return values as Values; // each member has filled its own place
  }

  /** Reads the head of a map. @returns the number of members that follow. */
  members(): number {
    return this.#head(MAP);
  }

  end(): void {
    if (this.#offset !== this.#bytes.length) throw new CborError("unexpected item");
  }

  #key(): number | string {
    return this.#peek() >> 5 === TEXT ? this.text() : this.integer();
  }

  /** Reads a major type and its argument (RFC 8949 §3). */
  #head(major: number): number {
    const byte = this.#peek();
    if (byte >> 5 !== major) throw new CborError("unexpected type");
    this.#offset++;
    const info = byte & 31;
    if (info < 24) return info;
    if (info > 27) throw new CborError("unexpected length");
    const width = 1 << (info - 24);
    let value = 0;
    for (const part of this.#take(width)) value = value * 256 + part;
    // Accept only the shortest form (RFC 8949 §4.2.1), and only numbers that are exact in
    // JavaScript.
    if (value < (width === 1 ? 24 : 256 ** (width / 2)) || !Number.isSafeInteger(value)) {
      throw new CborError("invalid number");
    }
    return value;
  }

  #take(length: number): Uint8Array {
    if (length > this.#bytes.length - this.#offset) throw new CborError("truncated");
    this.#offset += length;
    return this.#bytes.subarray(this.#offset - length, this.#offset);
  }

  #peek(): number {
    const byte = this.#bytes[this.#offset];
    if (byte === undefined) throw new CborError("truncated");
    return byte;
  }
}
