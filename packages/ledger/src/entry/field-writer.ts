/**
 * Writes little-endian fields into existing memory. The `Writer` of `@sealane/wire` allocates new
 * memory, and copying each entry from there would cost too much.
 */
import type { MapWrites } from "@sealane/wire";
import { setU32 } from "@sealane/wire/codec";

const TWO_POW_32 = 0x1_0000_0000;

export class FieldWriter {
  readonly target: Uint8Array;
  /** Where the next field starts. */
  offset = 0;

  constructor(target: Uint8Array) {
    this.target = target;
  }

  /** How many bytes are free. */
  get room(): number {
    return this.target.length - this.offset;
  }

  /** The bytes written so far. */
  get written(): Uint8Array {
    return this.target.subarray(0, this.offset);
  }

  u8(value: number): void {
    this.target[this.#take(1)] = value;
  }

  u32(value: number): void {
    setU32(this.target, this.#take(4), value);
  }

  u48(value: number): void {
    this.u32(value >>> 0);
    const high = Math.floor(value / TWO_POW_32);
    this.u8(high);
    this.u8(high >>> 8);
  }

  /** @throws {RangeError} unless `value` is an integer from 0 to 2^53 − 1. */
  u64(value: number): void {
    if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`expected a seqno or length, not ${value}`);
    this.u32(value >>> 0);
    this.u32(Math.floor(value / TWO_POW_32));
  }

  bytes(bytes: Uint8Array): void {
    this.target.set(bytes, this.offset);
    this.offset += bytes.length;
  }

  /** Writes `u64 length ‖ bytes`. */
  blob(bytes: Uint8Array): void {
    this.u64(bytes.length);
    this.bytes(bytes);
  }

  /** Writes the writes and the removes of a map, each with their count. */
  changes({ writes, removes }: MapWrites): void {
    this.u64(writes.length);
    for (const { 0: key, 1: value } of writes) {
      this.blob(key);
      this.blob(value);
    }
    this.u64(removes.length);
    for (const key of removes) this.blob(key);
  }

  /** Leaves the next `count` bytes unchanged. */
  skip(count: number): void {
    this.offset += count;
  }

  /** A DataView would check this too, but takes long to create. @returns where the bytes start. */
  #take(count: number): number {
    if (count > this.room) throw new RangeError("the field does not fit");
    this.offset += count;
    return this.offset - count;
  }
}
