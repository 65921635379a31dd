/**
 * Writes DER (X.690 §10) for keys and certificates. `DerReader` reads it. Tests compare the results
 * with a library and with OpenSSL.
 */
import { concat } from "../bytes.js";
import { BIT_STRING, INTEGER, OBJECT_ID, SEQUENCE } from "../certificates/der-reader.js";

/** Writes a tag, the length in its shortest form, and the contents. */
export function element(tag: number, ...contents: readonly Uint8Array[]): Uint8Array {
  const length = contents.reduce((sum, part) => sum + part.length, 0);
  const long = digits(length, 256);
  return concat([Uint8Array.of(tag, ...(length < 0x80 ? [length] : [0x80 + long.length, ...long])), ...contents]);
}

export function sequence(...elements: readonly Uint8Array[]): Uint8Array {
  return element(SEQUENCE, ...elements);
}

/** @param value - A whole number, not negative. */
export function integer(value: number): Uint8Array {
  const bytes = digits(value, 256);
  // A first bit of 1 would make the number negative.
  return element(INTEGER, Uint8Array.from((bytes[0] ?? 0) < 0x80 ? bytes : [0, ...bytes]));
}

/** Writes a BIT STRING of whole bytes. */
export function bits(bytes: Uint8Array): Uint8Array {
  return element(BIT_STRING, Uint8Array.of(0), bytes);
}

/** @param dotted - Such as "2.5.4.3". */
export function objectId(dotted: string): Uint8Array {
  const [first = 0, second = 0, ...others] = dotted.split(".").map(Number);
  // X.690 §8.19: the first two numbers share a value, and the top bit says that a value continues.
  const bytes = [40 * first + second, ...others].flatMap((value) =>
    digits(value, 128).map((digit, index, all) => (index < all.length - 1 ? 0x80 + digit : digit)),
  );
  return element(OBJECT_ID, Uint8Array.from(bytes));
}

/** The highest digit comes first. */
function digits(value: number, base: number): number[] {
  return value < base ? [value] : [...digits(Math.floor(value / base), base), value % base];
}
