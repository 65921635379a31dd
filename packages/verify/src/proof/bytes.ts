/** Orders keys, and shows keys and values to people: as text if they are text, else as hex. */
import { fromUtf8, hex } from "@sealane/wire";

/**
 * Tabs and line ends are text. Other control characters could harm a terminal, so they count as
 * bytes.
 */
const CONTROL = /(?![\t\r\n])\p{Cc}/u;

/** A string for text, `{ hex }` for other bytes. */
export type Shown = string | { readonly hex: string };

/** Returns a string if the bytes are printable UTF-8. */
export function shownBytes(bytes: Uint8Array): Shown {
  try {
    const text = fromUtf8(bytes);
    return CONTROL.test(text) ? { hex: hex(bytes) } : text;
  } catch {
    return { hex: hex(bytes) };
  }
}

/** Compares as unsigned bytes. A prefix comes first. The result is negative, zero or positive. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let index = 0; index < length; index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0); // both within bounds
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}
