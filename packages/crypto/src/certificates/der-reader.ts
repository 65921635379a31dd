/**
 * Reads DER (X.690 §10) front to back. The reader accepts only the one canonical encoding of a
 * value, so no two byte strings mean the same thing. It neither recurses nor allocates memory for a
 * length that the input claims.
 */
import { CertificateError } from "../errors.js";

export const SEQUENCE = 0x30;
export const SET = 0x31;
export const BOOLEAN = 0x01;
export const INTEGER = 0x02;
export const BIT_STRING = 0x03;
export const OCTET_STRING = 0x04;
export const OBJECT_ID = 0x06;

/** Tags with more than one byte have these bits. No certificate needs one. */
const LONG_TAG = 0x1f;

/**
 * Walks the elements of one constructed value. All results share its memory.
 *
 * Every method throws `CertificateError`: `malformed` if the expected element is missing or cut
 * short, `not-canonical` if it is there in another encoding.
 */
export class DerReader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }

  /** Whether the next element has this tag. */
  has(tag: number): boolean {
    return this.#bytes[this.#offset] === tag;
  }

  /** The tag of the next element. */
  get tag(): number {
    return this.#byte(0);
  }

  /** Reads the next element with its tag and length. */
  element(tag: number): Uint8Array {
    const start = this.#offset;
    this.contents(tag);
    return this.#bytes.subarray(start, this.#offset);
  }

  /** Reads the contents of the next element. */
  contents(tag: number): Uint8Array {
    const found = this.#byte(0);
    if (found !== tag) throw new CertificateError((found & LONG_TAG) === LONG_TAG ? "not-canonical" : "malformed");
    let length = this.#byte(1);
    let start = this.#offset + 2;
    let isShortest = true;
    if (length >= 0x80) {
      const lengthBytes = length - 0x80;
      if (lengthBytes === 0) throw new CertificateError("not-canonical"); // an indefinite length
      length = 0;
      for (let index = 0; index < lengthBytes; index++) length = length * 256 + this.#byte(2 + index);
      isShortest = length >= (lengthBytes === 1 ? 0x80 : 256 ** (lengthBytes - 1));
      start += lengthBytes;
    }
    if (length > this.#bytes.length - start) throw new CertificateError("malformed");
    if (!isShortest) throw new CertificateError("not-canonical");
    this.#offset = start + length;
    return this.#bytes.subarray(start, this.#offset);
  }

  /** Reads the elements inside the next element. */
  enter(tag: number): DerReader {
    return new DerReader(this.contents(tag));
  }

  /** Reads a BOOLEAN that is FALSE by default, which DER then leaves out. */
  flag(): boolean {
    if (!this.has(BOOLEAN)) return false;
    const contents = this.contents(BOOLEAN);
    if (contents.length !== 1 || contents[0] !== 0xff) throw new CertificateError("not-canonical");
    return true;
  }

  /** Reads a BIT STRING of whole bytes. */
  bits(): Uint8Array {
    const contents = this.contents(BIT_STRING);
    if (contents.length === 0) throw new CertificateError("malformed");
    if (contents[0] !== 0) throw new CertificateError("not-canonical");
    return contents.subarray(1);
  }

  /** Reads an object identifier as dotted text. */
  objectId(): string {
    const numbers: number[] = [];
    let number = 0;
    let isStart = true;
    for (const byte of this.contents(OBJECT_ID)) {
      if (isStart && byte === 0x80) throw new CertificateError("not-canonical");
      number = number * 128 + (byte & 0x7f);
      if (!Number.isSafeInteger(number)) throw new CertificateError("malformed");
      isStart = byte < 0x80;
      if (!isStart) continue;
      // X.690 §8.19.4: the first value stands for two numbers.
      const first = Math.min(Math.floor(number / 40), 2);
      if (numbers.length === 0) numbers.push(first, number - 40 * first);
      else numbers.push(number);
      number = 0;
    }
    if (numbers.length === 0 || !isStart) throw new CertificateError("malformed");
    return numbers.join(".");
  }

  /** Checks that no element is left. */
  end(): void {
    if (!this.isAtEnd) throw new CertificateError("not-canonical");
  }

  #byte(index: number): number {
    const byte = this.#bytes[this.#offset + index];
    if (byte === undefined) throw new CertificateError("malformed");
    return byte;
  }
}
