/** Byte order, and the order of maps in a write set (docs/spec/ledger.md §3.2). */
import { compareBytes } from "@sealane/verify/parts";
import { PUBLIC_PREFIX, utf8, type WriteSet } from "@sealane/wire";

/** Like `compareBytes`, for two ranges of the same memory. */
export function compareRanges(bytes: Uint8Array, a: number, aEnd: number, b: number, bEnd: number): number {
  const length = Math.min(aEnd - a, bEnd - b);
  for (let index = 0; index < length; index++) {
    const difference = (bytes[a + index] ?? 0) - (bytes[b + index] ?? 0); // both within bounds
    if (difference !== 0) return difference;
  }
  return aEnd - a - (bEnd - b);
}

export function isPublicMap(name: string): boolean {
  return name.startsWith(PUBLIC_PREFIX);
}

/** Finds a key that is both written and removed. Both lists ascend, so one pass is enough. */
export function findCommonKey(
  writes: readonly (readonly [Uint8Array, Uint8Array])[],
  removes: readonly Uint8Array[],
): Uint8Array | undefined {
  let next = 0;
  for (const key of removes) {
    for (let write = writes[next]; write !== undefined; write = writes[++next]) {
      const order = compareBytes(write[0], key);
      if (order === 0) return key;
      if (order > 0) break;
    }
  }
  return undefined;
}

/** Merges the maps of both domains into one write set, ascending by name. */
export function mergeDomains(publicMaps: WriteSet, privateMaps: WriteSet): WriteSet {
  if (privateMaps.length === 0) return publicMaps;
  if (publicMaps.length === 0) return privateMaps;
  return [...publicMaps, ...privateMaps].sort((a, b) => compareBytes(utf8(a.name), utf8(b.name)));
}
