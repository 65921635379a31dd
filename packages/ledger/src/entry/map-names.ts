/**
 * Converts the names of maps to UTF-8 and back. Almost every entry has the same few names, so the
 * recent ones are kept. A name that is not kept only takes longer.
 */
import { fromUtf8, utf8 } from "@sealane/wire";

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

/** Reads the name from `start` to before `end`. @throws {WireError} `utf8`. */
export function nameIn(source: Uint8Array, start: number, end: number): string {
  const slot = (7 * (end - start) + (source[end - 1] ?? 0)) % SLOTS;
  const known = byBytes[slot];
  if (known?.bytes.length === end - start && isAt(source, start, known.bytes)) return known.text;
  const bytes = new Uint8Array(source.subarray(start, end));
  const text = fromUtf8(bytes);
  byBytes[slot] = { text, bytes };
  return text;
}

/** Whether `source` continues with these bytes at `start`. */
function isAt(source: Uint8Array, start: number, bytes: Uint8Array): boolean {
  for (let index = 0; index < bytes.length; index++) if (source[start + index] !== bytes[index]) return false;
  return true;
}
