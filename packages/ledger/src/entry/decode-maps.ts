/**
 * Reads the maps of one domain (docs/spec/ledger.md §3.2). It accepts only bytes that `encodeEntry`
 * could have written.
 */
import { fromUtf8, type MapWrites, type WriteSet } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { CHANGES_MAX, MAPS_MAX, NAME_BYTES_MAX } from "../limits.js";
import { nameIn } from "./map-names.js";
import { compareRanges, findCommonKey, isPublicMap } from "./order.js";
import type { Span } from "./span.js";

/** A write has at least two lengths, a remove has one. */
const WRITE_BYTES_MIN = 16;
const REMOVE_BYTES_MIN = 8;

type Domain = "public" | "private";

type Write = [key: Uint8Array, value: Uint8Array];

/**
 * Reads maps until the span ends.
 * @param domain - The domain that every map must belong to. Only names in the public domain start
 * with `public:`.
 * @returns Keys and values share the memory of the span.
 * @throws {LedgerError} `bad-map`, `too-large`.
 * @throws {WireError} for fields that are cut short or out of range.
 */
export function decodeMaps(span: Span, domain: Domain): WriteSet {
  const { bytes } = span;
  const maps: MapWrites[] = [];
  let changes = 0;
  let previous = 0;
  let previousEnd = 0;
  while (span.remaining > 0) {
    const name = span.skipBlob("map name", NAME_BYTES_MAX);
    const nameEnd = span.offset;
    const text = nameIn(bytes, name, nameEnd);
    if (isPublicMap(text) !== (domain === "public"))
      throw refusal(bytes, name, nameEnd, `must not be in the ${domain} domain`);
    if (maps.length > 0 && compareRanges(bytes, previous, previousEnd, name, nameEnd) >= 0)
      throw refusal(bytes, name, nameEnd, "is out of order or repeated");
    previous = name;
    previousEnd = nameEnd;
    if (span.u64("read version") !== 0 || span.u64("read count") !== 0)
      throw refusal(bytes, name, nameEnd, "has read records");

    const writeCount = takeCount(span, WRITE_BYTES_MIN, "write count");
    const writes: Write[] = [];
    if (!walkWrites(span, writeCount, writes))
      throw refusal(bytes, name, nameEnd, "has keys that are out of order or repeated");
    const removeCount = takeCount(span, REMOVE_BYTES_MIN, "remove count");
    const removes: Uint8Array[] = [];
    if (!walkRemoves(span, removeCount, removes))
      throw refusal(bytes, name, nameEnd, "has keys that are out of order or repeated");

    changes += writeCount + removeCount;
    if (changes > CHANGES_MAX || maps.length >= MAPS_MAX)
      throw new LedgerError("too-large", "the entry has too many maps or changes");
    if (writeCount + removeCount === 0) throw refusal(bytes, name, nameEnd, "has no changes");
    if (findCommonKey(writes, removes) !== undefined)
      throw refusal(bytes, name, nameEnd, "writes and removes the same key");
    maps.push({ name: text, writes, removes });
  }
  return maps;
}

/** @returns false when the keys do not ascend. */
function walkWrites(span: Span, count: number, writes: Write[]): boolean {
  const { bytes } = span;
  let previous = 0;
  let previousEnd = 0;
  for (let index = 0; index < count; index++) {
    const key = span.skipBlob("key");
    const keyEnd = span.offset;
    if (index > 0 && compareRanges(bytes, previous, previousEnd, key, keyEnd) >= 0) return false;
    previous = key;
    previousEnd = keyEnd;
    const value = span.skipBlob("value");
    writes.push([bytes.subarray(key, keyEnd), bytes.subarray(value, span.offset)]);
  }
  return true;
}

/** @returns false when the keys do not ascend. */
function walkRemoves(span: Span, count: number, removes: Uint8Array[]): boolean {
  const { bytes } = span;
  let previous = 0;
  let previousEnd = 0;
  for (let index = 0; index < count; index++) {
    const key = span.skipBlob("removed key");
    const keyEnd = span.offset;
    if (index > 0 && compareRanges(bytes, previous, previousEnd, key, keyEnd) >= 0) return false;
    previous = key;
    previousEnd = keyEnd;
    removes.push(bytes.subarray(key, keyEnd));
  }
  return true;
}

/**
 * Reads a count and checks that the remaining bytes can hold so many items. A false count from an
 * attacker costs neither memory nor time.
 */
function takeCount(span: Span, bytesMin: number, field: string): number {
  const count = span.u64(field);
  if (count > CHANGES_MAX) throw new LedgerError("too-large", `${field} ${count} is above ${CHANGES_MAX}`);
  if (count * bytesMin > span.remaining)
    throw new LedgerError("truncated", `${field} is ${count}, which does not fit the remaining bytes`);
  return count;
}

function refusal(bytes: Uint8Array, name: number, nameEnd: number, what: string): LedgerError {
  return new LedgerError("bad-map", `map ${fromUtf8(bytes.subarray(name, nameEnd))} ${what}`);
}
