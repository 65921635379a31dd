/**
 * Converts the names of maps to UTF-8 and back. Almost every entry has the same few names, so the
 * recent ones are kept. A name that is not kept only takes longer.
 */
import { equalBytes, fromUtf8, utf8 } from "@sealane/wire";

const SLOTS = 64;

interface MapName {
  readonly text: string;
  readonly bytes: Uint8Array;
}

const byText = new Map<string, Uint8Array>();
const byBytes = new Array<MapName | undefined>(SLOTS).fill(undefined);

/** @returns Shared bytes. Do not write into them. */
export function bytesOfName(text: string): Uint8Array {
  const known = byText.get(text);
  if (known !== undefined) return known;
  if (byText.size >= SLOTS) byText.clear();
  const bytes = utf8(text);
  byText.set(text, bytes);
  return bytes;
}

/** @param bytes - Borrowed. @throws {WireError} `utf8`. */
export function nameOf(bytes: Uint8Array): string {
  const slot = (7 * bytes.length + (bytes[bytes.length - 1] ?? 0)) % SLOTS;
  const known = byBytes[slot];
  if (known !== undefined && equalBytes(known.bytes, bytes)) return known.text;
  const text = fromUtf8(bytes);
  byBytes[slot] = { text, bytes: new Uint8Array(bytes) };
  return text;
}
