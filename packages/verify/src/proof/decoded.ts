/**
 * Shows a key or a value as the codec that its entry names reads it (docs/spec/proofs.md §1.1).
 * Bytes that the codec would not have written stay bytes, so two of them never look the same.
 */
import { type CodecForm, fromUtf8, hex } from "@sealane/wire";
import { shownBytes } from "./bytes.js";

/** The first byte of the integer 0. */
export const INTEGER_ZERO = 0x80;

export interface Decoded {
  /** JSON counts as text. The text of a tuple is a JSON array. */
  readonly type: "text" | "number" | "tuple" | "hex";
  readonly text: string;
}

/** @param form - Without it, the bytes are text if they are printable UTF-8. */
export function decoded(bytes: Uint8Array, form?: CodecForm | null): Decoded {
  return attempt(bytes, form ?? undefined) ?? { type: "hex", text: hex(bytes) };
}

/** Like `decoded`, as JSON. Bytes become `{"hex":"00ff"}`. */
export function decodedJson(bytes: Uint8Array, form?: CodecForm | null): string {
  const { type, text } = decoded(bytes, form);
  if (type === "hex") return `{"hex":"${text}"}`;
  return type === "text" && form !== "json" ? JSON.stringify(text) : text;
}

function attempt(bytes: Uint8Array, form: CodecForm | undefined): Decoded | undefined {
  if (form === undefined) {
    const text = shownBytes(bytes);
    return typeof text === "string" ? { type: "text", text } : undefined;
  }
  if (form === "bytes") return undefined;
  if (form === "text" || form === "json") return textOf(bytes, form);
  if (typeof form === "string") {
    const number = form === "u64" ? u64Of(bytes) : integerOf(bytes);
    return Number.isSafeInteger(number) ? { type: "number", text: `${number}` } : undefined;
  }
  const parts = partsOf(bytes);
  if (parts?.length !== form.length) return undefined;
  return { type: "tuple", text: `[${parts.map((part, index) => decodedJson(part, form[index])).join()}]` };
}

function textOf(bytes: Uint8Array, form: "text" | "json"): Decoded | undefined {
  try {
    const text = fromUtf8(bytes);
    if (form === "json") JSON.parse(text);
    return { type: "text", text };
  } catch {
    return undefined;
  }
}

function u64Of(bytes: Uint8Array): number | undefined {
  return bytes.length === 8 ? bytes.reduceRight((sum, byte) => sum * 256 + byte, 0) : undefined;
}

/** The first byte has the sign and the length. The digits of a negative number are inverted. */
function integerOf([head = 0, ...rest]: Uint8Array): number | undefined {
  const isNegative = head < INTEGER_ZERO;
  const digits = isNegative ? rest.map((digit) => 255 - digit) : rest;
  const length = isNegative ? INTEGER_ZERO - 1 - head : head - INTEGER_ZERO;
  if (digits.length !== length || digits[0] === 0 || (isNegative && length === 0)) return undefined;
  return digits.reduce((sum, digit) => sum * 256 + digit, 0) * (isNegative ? -1 : 1);
}

/** Each part ends with the bytes 0 1. Inside a part, 0 2 stands for 0. */
export function partsOf(bytes: Uint8Array): Uint8Array[] | undefined {
  const parts: Uint8Array[] = [];
  let part: number[] = [];
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] ?? 0;
    const mark = byte === 0 ? bytes[++index] : 2;
    if (mark === 2) part.push(byte);
    else if (mark !== 1) return undefined;
    else [parts[parts.length], part] = [Uint8Array.from(part), []];
  }
  return part.length === 0 ? parts : undefined;
}
