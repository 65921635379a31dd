/**
 * Keys as text. A JavaScript `Map` cannot find a byte array by its content. So the store uses
 * strings with one character, U+0000 to U+00FF, for each byte. These strings have the same order as
 * the bytes.
 */

/** For each short length, a list of that many numbers. V8 passes those on faster than bytes. */
const codesByLength = Array.from({ length: 65 }, (_, length) => Array.from({ length }, () => 0));

/** @param key - At most `KEY_BYTES_MAX` bytes, because they become the arguments of one call. */
export function idOfKey(key: Uint8Array): string {
  const codes = codesByLength[key.length];
  if (codes !== undefined) for (let index = 0; index < key.length; index += 1) codes[index] = key[index] ?? 0;
  return Reflect.apply(String.fromCharCode, undefined, codes ?? key);
}

/** Returns the key of an id as new bytes. */
export function keyOfId(id: string): Uint8Array {
  const key = new Uint8Array(id.length);
  for (let index = 0; index < key.length; index += 1) key[index] = id.charCodeAt(index);
  return key;
}

/**
 * Returns a negative number, zero or a positive number if `a` comes before, equals or comes after
 * `b`. Bytes are unsigned, and a prefix comes first.
 */
export function compareKeys(a: Uint8Array, b: Uint8Array): number {
  const shorter = Math.min(a.length, b.length);
  for (let index = 0; index < shorter; index += 1) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/**
 * Returns ids or names in ascending order. Most transactions write a few that are in order already,
 * and `sort` takes long even for those.
 */
export function ascending(texts: Iterable<string>): string[] {
  const list = Array.from(texts);
  for (let index = 1; index < list.length; index += 1) {
    if ((list[index - 1] ?? "") > (list[index] ?? "")) return list.sort(); // by UTF-16 unit
  }
  return list;
}
