/**
 * Reads the maps of one domain (docs/spec/ledger.md §3.2). It accepts only bytes that `encodeEntry`
 * could have written.
 */
import type { MapWrites, WriteSet } from "@sealane/wire";
import type { Reader } from "@sealane/wire/codec";
import { LedgerError } from "../errors.js";
import { CHANGES_MAX, MAPS_MAX, NAME_BYTES_MAX } from "../limits.js";
import { nameOf } from "./map-names.js";
import { badMap, checkChanges, checkKeyOrder, checkMapName, type Domain } from "./order.js";

/** A write has at least two lengths, a remove has one. */
const WRITE_BYTES_MIN = 16;
const REMOVE_BYTES_MIN = 8;

/**
 * Reads maps until the input ends.
 * @param domain - The domain that every map must belong to. Only names in the public domain start
 * with `public:`.
 * @returns Keys and values share the memory of the input.
 * @throws {LedgerError} `bad-map`, `too-large`.
 * @throws {WireError} for fields that are cut short or out of range.
 */
export function decodeMaps(reader: Reader, domain: Domain): WriteSet {
  const maps: MapWrites[] = [];
  let changes = 0;
  let previous: Uint8Array | undefined;
  while (reader.remaining > 0) {
    const nameBytes = reader.blob64(NAME_BYTES_MAX, "map name");
    const name = nameOf(nameBytes);
    checkMapName(name, nameBytes, previous, domain);
    previous = nameBytes;
    if (reader.u64("read version") !== 0 || reader.u64("read count") !== 0) throw badMap(name, "has read records");

    // Most maps have one write, and `push` would reserve room for 17.
    const writes = new Array<[key: Uint8Array, value: Uint8Array]>(takeCount(reader, WRITE_BYTES_MIN, "write count"));
    let lastKey: Uint8Array | undefined;
    for (let index = 0; index < writes.length; index++) {
      const key = reader.blob64(undefined, "key");
      checkKeyOrder(name, lastKey, key);
      lastKey = key;
      writes[index] = [key, reader.blob64(undefined, "value")];
    }
    const removes: Uint8Array[] = [];
    for (let left = takeCount(reader, REMOVE_BYTES_MIN, "remove count"); left > 0; left--) {
      const key = reader.blob64(undefined, "removed key");
      checkKeyOrder(name, removes.at(-1), key);
      removes.push(key);
    }

    changes += writes.length + removes.length;
    if (changes > CHANGES_MAX || maps.length >= MAPS_MAX)
      throw new LedgerError("too-large", "the entry has too many maps or changes");
    const map = { name, writes, removes };
    checkChanges(map);
    maps.push(map);
  }
  return maps;
}

/**
 * Reads a count and checks that the remaining bytes can hold so many items. A false count from an
 * attacker costs neither memory nor time.
 */
function takeCount(reader: Reader, bytesMin: number, field: string): number {
  const count = reader.u64(field);
  if (count > CHANGES_MAX) throw new LedgerError("too-large", `${field} ${count} is above ${CHANGES_MAX}`);
  if (count * bytesMin > reader.remaining)
    throw new LedgerError("truncated", `${field} is ${count}, which does not fit the remaining bytes`);
  return count;
}
