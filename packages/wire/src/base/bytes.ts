/**
 * Conversions between text and bytes that run in Node and in browsers. UTF-8, hex and base64 are
 * strict: each byte string has exactly one text, and every other text is refused. So nobody can
 * write signed or hashed bytes in a second way.
 */
import { WireError } from "./errors.js";

// Both exist in Node and in browsers, but the language's own types do not declare them.
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { readonly written: number };
};
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
// ignoreBOM keeps a leading byte order mark. Without it, two byte strings would have the same text.
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Most names, ids and keys are shorter than this. For them a loop is faster than the platform's
 * encoder.
 */
const SHORT_TEXT_CHARS = 64;

/** Encodes text as UTF-8. Half of a surrogate pair becomes U+FFFD, as everywhere in JavaScript. */
export function utf8(text: string): Uint8Array {
  if (text.length > SHORT_TEXT_CHARS) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) {
    const charCode = text.charCodeAt(index);
    if (charCode > 0x7f) return encoder.encode(text); // not ASCII
    bytes[index] = charCode;
  }
  return bytes;
}

const SCRATCH_BYTES = 64 * 1024;
/** UTF-8 needs at most this many bytes for a unit of UTF-16. */
const BYTES_PER_CHAR_MAX = 3;
let scratch: Uint8Array | undefined;

/** Like `utf8`, but the result is valid only until the next call. That saves new memory. */
export function borrowedUtf8(text: string): Uint8Array {
  if (BYTES_PER_CHAR_MAX * text.length > SCRATCH_BYTES) return encoder.encode(text);
  scratch ??= new Uint8Array(SCRATCH_BYTES);
  return scratch.subarray(0, encoder.encodeInto(text, scratch).written);
}

/**
 * Decodes UTF-8.
 * @throws {WireError} `utf8` when the bytes are not well-formed UTF-8.
 */
export function fromUtf8(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch (cause) {
    throw new WireError("utf8", `the ${bytes.length} bytes are not well-formed UTF-8`, { cause });
  }
}

/**
 * Text that is joined from single characters takes about 32 bytes of memory for each. So longer
 * text is built as bytes.
 */
const JOINED_BYTES_MAX = 1_024;
const HEX_CODES = utf8("0123456789abcdef");
const HEX_OF_BYTE: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Encodes bytes as lower-case hex. */
export function hex(bytes: Uint8Array): string {
  if (bytes.length > JOINED_BYTES_MAX) return longHex(bytes);
  let text = "";
  for (const byte of bytes) text += HEX_OF_BYTE[byte];
  return text;
}

function longHex(bytes: Uint8Array): string {
  const codes = new Uint8Array(2 * bytes.length);
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] ?? 0;
    codes[2 * index] = HEX_CODES[byte >> 4] ?? 0;
    codes[2 * index + 1] = HEX_CODES[byte & 15] ?? 0;
  }
  return decoder.decode(codes);
}

/**
 * Decodes lower-case hex.
 * @throws {WireError} `malformed` for an odd number of digits or any character but `0-9a-f`.
 */
export function fromHex(text: string): Uint8Array {
  if (text.length % 2 !== 0) throw new WireError("malformed", `hex text has an odd number of digits: ${text.length}`);
  const bytes = new Uint8Array(text.length / 2);
  for (let index = 0; index < bytes.length; index++) {
    const high = hexDigit(text.charCodeAt(2 * index));
    const low = hexDigit(text.charCodeAt(2 * index + 1));
    if (high < 0 || low < 0) throw new WireError("malformed", "hex text may only contain 0-9 and a-f");
    bytes[index] = high * 16 + low;
  }
  return bytes;
}

function hexDigit(charCode: number): number {
  if (charCode >= 0x30 && charCode <= 0x39) return charCode - 0x30;
  if (charCode >= 0x61 && charCode <= 0x66) return charCode - 0x61 + 10;
  return -1;
}

const BASE64_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const BASE64_CODES = utf8(BASE64_DIGITS);
const BASE64_VALUE_OF_CHAR = new Int8Array(128).fill(-1);
for (let value = 0; value < 64; value++) BASE64_VALUE_OF_CHAR[BASE64_DIGITS.charCodeAt(value)] = value;

/** Encodes bytes as base64 with padding (RFC 4648 §4), in one line. */
export function base64(bytes: Uint8Array): string {
  if (bytes.length > JOINED_BYTES_MAX) return longBase64(bytes);
  let text = "";
  for (let index = 0; index < bytes.length; index += 3) {
    const left = bytes.length - index;
    // Bytes after the end count as zeros. Padding replaces their digits.
    const group = ((bytes[index] ?? 0) << 16) | ((bytes[index + 1] ?? 0) << 8) | (bytes[index + 2] ?? 0);
    text += BASE64_DIGITS.charAt(group >> 18) + BASE64_DIGITS.charAt((group >> 12) & 63);
    text += left > 1 ? BASE64_DIGITS.charAt((group >> 6) & 63) : "=";
    text += left > 2 ? BASE64_DIGITS.charAt(group & 63) : "=";
  }
  return text;
}

function longBase64(bytes: Uint8Array): string {
  const whole = bytes.length - (bytes.length % 3);
  const codes = new Uint8Array(4 * Math.ceil(bytes.length / 3));
  for (let index = 0, at = 0; index < whole; index += 3) {
    const group = ((bytes[index] ?? 0) << 16) | ((bytes[index + 1] ?? 0) << 8) | (bytes[index + 2] ?? 0);
    codes[at++] = BASE64_CODES[group >> 18] ?? 0;
    codes[at++] = BASE64_CODES[(group >> 12) & 63] ?? 0;
    codes[at++] = BASE64_CODES[(group >> 6) & 63] ?? 0;
    codes[at++] = BASE64_CODES[group & 63] ?? 0;
  }
  codes.set(utf8(base64(bytes.subarray(whole))), (whole / 3) * 4);
  return decoder.decode(codes);
}

/**
 * Decodes base64 with padding (RFC 4648 §4).
 * @throws {WireError} `malformed` for wrong padding, other characters, line breaks, or unused bits
 * that are not zero.
 */
export function fromBase64(text: string): Uint8Array {
  if (text.length % 4 !== 0) throw new WireError("malformed", "the length of base64 text must be a multiple of 4");
  const padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
  const digits = text.length - padding;
  const bytes = new Uint8Array(Math.floor((digits * 3) / 4));
  let bits = 0;
  let bitCount = 0;
  let length = 0;
  for (let index = 0; index < digits; index++) {
    const value = BASE64_VALUE_OF_CHAR[text.charCodeAt(index)] ?? -1;
    if (value < 0) throw new WireError("malformed", "base64 text contains an invalid character");
    bits = ((bits << 6) | value) & 0xfff;
    bitCount += 6;
    if (bitCount >= 8) {
      bitCount -= 8;
      bytes[length++] = (bits >> bitCount) & 0xff;
    }
  }
  // RFC 4648 §3.5: the last digit may have unused bits. If they could be anything, several texts
  // would decode to the same bytes.
  if ((bits & ((1 << bitCount) - 1)) !== 0)
    throw new WireError("malformed", "the unused bits at the end of base64 text must be zero");
  return bytes;
}

/**
 * Reports whether two byte strings are equal. It stops at the first difference, so it leaks timing.
 * For secrets and authentication tags use `equal` of the crypto suite.
 */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}

/** Joins byte strings into a new one. */
export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array {
  let length = 0;
  for (const part of parts) length += part.length;
  const bytes = new Uint8Array(length);
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
