/**
 * How typed keys and values become bytes. A codec refuses what it cannot convert exactly. Equal
 * keys must have equal bytes, and all codecs here guarantee that.
 */
import { fromUtf8, utf8 } from "@sealane/wire";
import { exactNumber, onlyNumber, parseJsonNumbers } from "@sealane/wire/api";
import { Reader, Writer } from "@sealane/wire/codec";
import { checkOptions } from "@sealane/wire/internal";
import { KvError } from "./errors.js";
import { withForm } from "./forms.js";
import { canonicalExactJson, canonicalJson } from "./json.js";
import type { KeyPrefix } from "./range.js";

/**
 * Both functions throw `KvError` `malformed`. Neither keeps the caller's bytes or returns bytes
 * that are used elsewhere.
 */
export interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
  /** Returns the bytes with which all keys begin that have this prefix. Only some codecs can. */
  encodePrefix?(prefix: KeyPrefix<T>): Uint8Array;
  /** Whether a smaller value always has smaller bytes. Only such keys can be read by range. */
  readonly keepsOrder?: boolean;
}

// With the u flag, a complete pair is one character, which does not match.
const LONE_SURROGATE = /\p{Surrogate}/u;

/**
 * Text as UTF-8, so keys are in the order of their code points. Half of a surrogate pair is
 * refused, because UTF-8 cannot represent it.
 */
export const utf8Text: Codec<string> = withForm<Codec<string>>("text", {
  encode: encodeText,
  encodePrefix: encodeText,
  keepsOrder: true,
  decode: (bytes) => orMalformed("bytes that are not UTF-8", () => fromUtf8(bytes)),
});

/** Bytes without any change. */
export const rawBytes: Codec<Uint8Array> = withForm<Codec<Uint8Array>>("bytes", {
  encode: copyBytes,
  encodePrefix: copyBytes,
  keepsOrder: true,
  decode: (bytes) => new Uint8Array(bytes),
});

/**
 * A number from 0 to 2^53 − 1 as u64, little-endian. These bytes are not in numeric order, so use
 * `integer` for keys.
 */
export const u64: Codec<number> = withForm<Codec<number>>("u64", {
  encode: (value) =>
    orMalformed("a number that is not an integer from 0 to 2^53 - 1", () => new Writer(8).u64(value).done()),
  decode: (bytes) =>
    orMalformed("bytes that are not a u64 up to 2^53 - 1", () => {
      const reader = new Reader(bytes);
      const value = reader.u64();
      reader.done();
      return value;
    }),
});

/**
 * Compact JSON with sorted keys, so that equal values have equal bytes.
 * @param parse - Checks what `JSON.parse` returned, and returns a T or throws. For example, the
 * `parse` method of a zod schema.
 * @param options - With `numbers: "exact"`, a value may hold a `bigint` or a `Decimal`. `parse`
 * then gets a `bigint` for each whole number beyond 2^53, a `Decimal` for other numbers that a
 * `number` would round, and a `number` for the rest. Without it, the codec refuses such numbers.
 * @example
 * const ports = map("ports", { key: utf8Text, value: json((value) => z.array(z.string()).parse(value)) });
 */
export function json<T>(parse: (value: unknown) => T, options: { readonly numbers?: "exact" } = {}): Codec<T> {
  checkOptions("json", options, { numbers: ["exact"] });
  const [write, readNumber] =
    options.numbers === "exact" ? [canonicalExactJson, exactNumber] : [canonicalJson, onlyNumber];
  const codec: Codec<T> = {
    encode: (value) => utf8(write(value)),
    decode(bytes) {
      const value: unknown = orMalformed("bytes that are not JSON, or a number that it would round", () =>
        parseJsonNumbers(fromUtf8(bytes), readNumber),
      );
      return orMalformed("JSON with another structure", () => parse(value));
    },
  };
  return withForm("json", codec, [parse, options.numbers]);
}

function copyBytes(bytes: Uint8Array): Uint8Array {
  // A number would become that many zeros, and a text or undefined no bytes at all.
  if (ArrayBuffer.isView(bytes) && bytes[Symbol.toStringTag] === "Uint8Array") return new Uint8Array(bytes);
  throw new KvError("malformed", "codec refused a value that is not a Uint8Array");
}

function encodeText(text: string): Uint8Array {
  if (typeof text !== "string") throw new KvError("malformed", "codec refused a value that is not text");
  if (LONE_SURROGATE.test(text)) throw new KvError("malformed", "codec refused text with half a surrogate pair");
  return utf8(text);
}

function orMalformed<T>(what: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new KvError("malformed", `codec refused ${what}`, { cause });
  }
}
