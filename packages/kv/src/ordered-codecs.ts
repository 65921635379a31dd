/**
 * Codecs for keys whose bytes have the order of the values. `utf8Text` and `rawBytes` have it too.
 *
 *     integer   u8 128 + length (0 or more) or 127 - length (below 0) | the magnitude, big-endian
 *               and without zeros in front; each byte is inverted if the number is below 0
 *     tuple     each part | 0 1; a byte 0 in a part is written as 0 2
 *
 * The end of a part is smaller than anything that can continue it. So a part that is a prefix of
 * another one comes first, whatever follows.
 */
import type { Codec } from "./codecs.js";
import { KvError } from "./errors.js";
import { formOf, givenTo, withForm } from "./forms.js";

const ZERO = 0x80;
const PART_END = 1;
const PART_ZERO = 2;

/** By `encode`, as the forms are. */
const partsOfTuples = new WeakMap<object, readonly Codec<unknown>[]>();

/** An integer from −(2^53 − 1) to 2^53 − 1 in 1 to 8 bytes, in numeric order. */
export const integer: Codec<number> = withForm<Codec<number>>("integer", {
  keepsOrder: true,
  encode(value) {
    if (!Number.isSafeInteger(value))
      throw new KvError("malformed", "codec refused a number that is not an integer between -2^53 and 2^53");
    const digits: number[] = [];
    for (let rest = Math.abs(value); rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest % 256);
    return value < 0
      ? Uint8Array.of(ZERO - 1 - digits.length, ...digits.map((digit) => 255 - digit))
      : Uint8Array.of(ZERO + digits.length, ...digits);
  },
  decode(bytes) {
    const isNegative = (bytes[0] ?? 0) < ZERO;
    let value = 0;
    for (const digit of bytes.subarray(1)) value = value * 256 + (isNegative ? 255 - digit : digit);
    if (isNegative) value = -value;
    // Each integer has one form, so anything else is refused.
    if (!Number.isSafeInteger(value) || integer.encode(value).join() !== bytes.join())
      throw new KvError("malformed", "codec refused bytes that are not an integer");
    return value;
  },
});

/**
 * Several values as one key. Keys are ordered by their first part, then by the second one, and so
 * on. A range can compare only those parts whose codecs keep the order.
 * @example
 * const moves = map("moves", { key: tuple(utf8Text, integer), value: utf8Text });
 * reader.map(moves).entries({ prefix: ["Vega"] }); // all moves of this ship, by their number
 */
export function tuple<T extends readonly unknown[]>(...parts: { readonly [I in keyof T]: Codec<T[I]> }): Codec<T> {
  const encode = (values: readonly unknown[]): Uint8Array => {
    if (!Array.isArray(values)) throw new KvError("malformed", "codec refused a key that is not an array");
    return joined(values.map((value, index) => codecAt(parts, index).encode(value)));
  };
  const form = parts.map((part: Codec<unknown>) => formOf(part) ?? null);
  const codec: Codec<T> = {
    encode(values) {
      if (values.length === parts.length) return encode(values);
      throw new KvError("malformed", `codec refused a key of ${values.length} parts instead of ${parts.length}`);
    },
    encodePrefix: encode,
    keepsOrder: parts.every((part: Codec<unknown>) => part.keepsOrder),
    decode(bytes) {
      const values = partsOf(bytes).map((part, index) => codecAt(parts, index).decode(part));
      if (values.length !== parts.length) throw malformed();
      return values as unknown as T; // one value of each codec, in their order
    },
  };
  partsOfTuples.set(codec.encode, parts);
  return withForm(form, codec, parts.flatMap(givenTo));
}

/** @returns undefined for a codec that `tuple` has not made. */
export function codecsInTuple({ encode }: Codec<unknown>): readonly Codec<unknown>[] | undefined {
  return partsOfTuples.get(encode);
}

function codecAt(parts: readonly Codec<unknown>[], index: number): Codec<unknown> {
  const codec = parts[index];
  if (codec === undefined) throw new KvError("malformed", `codec refused a key of more than ${parts.length} parts`);
  return codec;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(parts.reduce((length, part) => length + 2 * part.length + 2, 0));
  let length = 0;
  for (const part of parts) {
    for (let index = 0; index < part.length; index++) {
      const byte = part[index] ?? 0;
      result[length++] = byte;
      if (byte === 0) result[length++] = PART_ZERO;
    }
    length++; // the byte is 0 already
    result[length++] = PART_END;
  }
  return result.slice(0, length);
}

function partsOf(bytes: Uint8Array): Uint8Array[] {
  const parts: Uint8Array[] = [];
  let part = new Uint8Array(bytes.length);
  let length = 0;
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] ?? 0;
    const mark = byte === 0 ? bytes[++index] : undefined;
    if (byte === 0 && mark !== PART_END && mark !== PART_ZERO) throw malformed();
    if (mark !== PART_END) {
      part[length++] = byte;
      continue;
    }
    parts.push(part.subarray(0, length));
    part = part.subarray(length);
    length = 0;
  }
  if (length > 0) throw malformed();
  return parts;
}

function malformed(): KvError {
  return new KvError("malformed", "codec refused bytes that are not a tuple of this form");
}
