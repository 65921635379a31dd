/**
 * Turns a key or a prefix that somebody has typed into the bytes that a codec writes, and back
 * (docs/spec/proofs.md §5.9). Under one codec, a text stands for only one string of bytes.
 */
import { type CodecForm, equalBytes, fromBase64, fromHex, hex, utf8, WireError } from "@sealane/wire";
import { decoded, INTEGER_ZERO, partsOf } from "../proof/decoded.js";
import type { KeyCodec } from "./key-codec.js";
import { normalItems, normalJson } from "./typed-json.js";

export type KeyPart = "key" | "prefix";

const IN_HEX = /^\{"hex":"((?:[0-9a-f]{2})*)"\}$/;
const IN_BASE64 = /^\{"base64":"([^"]*)"\}$/;
/** A prefix of JSON counts if one of these makes a value of it. */
const JSON_ENDINGS = ['"', "]", '"]', "0]"];

/** @returns undefined if the codec has no such key. */
export function typedBytes(text: string, codec: KeyCodec, part: KeyPart): Uint8Array | undefined {
  try {
    return part === "key" ? keyBytes(text, codec) : prefixBytes(text, codec);
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError || error instanceof WireError) return undefined;
    throw error;
  }
}

/** @returns What a reader types for these bytes. Undefined if the codec would not write them. */
export function typedText(bytes: Uint8Array, codec: KeyCodec, part: KeyPart): string | undefined {
  const { text } = decoded(bytes, "text");
  // In a tuple, a first part with the text ["ada"] must not pass for that list of parts.
  const candidates = codec === "text" ? [text, JSON.stringify(text)] : [text];
  if (codec === "bytes") candidates.unshift(`0x${hex(bytes)}`);
  else if (codec === "integer" || codec === "u64") candidates.push(decoded(bytes, codec).text);
  else if (codec !== null && typeof codec !== "string") {
    const first = decoded(partsOf(Uint8Array.from([...bytes, 0, 1]))?.[0] ?? bytes, codec[0]);
    candidates.unshift(decoded(bytes, codec.slice(0, partsOf(bytes)?.length)).text, first.text);
  }
  return candidates.find((each) => standsFor(each, codec, part, bytes));
}

export function standsFor(text: string, codec: KeyCodec, part: KeyPart, bytes: Uint8Array): boolean {
  const own = typedBytes(text, codec, part);
  return own !== undefined && equalBytes(own, bytes);
}

/** Reads `{"hex":"00ff"}` or `{"base64":"AP8="}`. @returns undefined for any other text. */
export function namedBytes(text: string): Uint8Array | undefined {
  const digits = IN_HEX.exec(text)?.[1];
  if (digits !== undefined) return fromHex(digits);
  const listed = IN_BASE64.exec(text)?.[1];
  try {
    return listed === undefined ? undefined : fromBase64(listed);
  } catch {
    return undefined;
  }
}

function keyBytes(text: string, codec: KeyCodec): Uint8Array {
  if (codec === null) return namedBytes(text) ?? utf8(text);
  // Lists put a text in quotes if it looks like another value.
  if (codec === "plain" || (codec === "text" && !/^".*"$/s.test(text))) return utf8(text);
  if (codec === "bytes") return namedBytes(text) ?? fromHex(text.toLowerCase().replace(/^0x/, ""));
  return encoded(normalJson(text), codec);
}

function prefixBytes(text: string, codec: KeyCodec): Uint8Array {
  if (text === "") return utf8(text);
  if (codec === "json") {
    // The reader of 2026 may mean "2026-001", and an object may begin with another member.
    if (!/^["[]/.test(text)) throw noKey();
    if (JSON_ENDINGS.some((end) => standsFor(text + end, codec, "key", utf8(text + end)))) return utf8(text);
    // The bytes of ["ada",2026] do not begin with those of ["ada"].
    if (text.startsWith("[")) throw noKey();
    return keyBytes(text, codec).subarray(0, -1); // A longer text has no quote there.
  }
  if (codec === null || typeof codec === "string") return keyBytes(text, codec);
  if (codec[0] !== undefined && !/^\s*\[/.test(text)) return joined([prefixBytes(text, codec[0])]).subarray(0, -2);
  return encoded(text, codec.slice(0, normalItems(text).length));
}

function encoded(json: string, form: CodecForm | null): Uint8Array {
  if (form === "json") return utf8(json);
  if (form === "integer" || form === "u64") return numberBytes(json, form);
  if (form !== null && typeof form !== "string") {
    const items = normalItems(json);
    if (items.length !== form.length) throw noKey();
    return joined(items.map((item, index) => encoded(item, form[index] ?? null)));
  }
  const value: unknown = JSON.parse(json);
  if (typeof value === "string" && form !== "bytes" && !/\p{Surrogate}/u.test(value)) return utf8(value);
  const bytes = form === "text" ? undefined : namedBytes(json);
  if (bytes === undefined) throw noKey();
  return bytes;
}

function numberBytes(json: string, form: "integer" | "u64"): Uint8Array {
  const number = Number(json);
  if (!/^-?\d+$/.test(json) || !Number.isSafeInteger(number) || (form === "u64" && number < 0)) throw noKey();
  const digits: number[] = [];
  for (let rest = Math.abs(number); rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest % 256);
  if (form === "u64") return Uint8Array.from({ length: 8 }, (_, index) => digits.at(-1 - index) ?? 0);
  if (number >= 0) return Uint8Array.of(INTEGER_ZERO + digits.length, ...digits);
  return Uint8Array.of(INTEGER_ZERO - 1 - digits.length, ...digits.map((digit) => 255 - digit));
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...[...part].flatMap((byte) => (byte ? byte : [0, 2])), 0, 1]));
}

function noKey(): RangeError {
  return new RangeError("the codec has no such key");
}
