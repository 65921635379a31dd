/** The rules for maps and keys that all writers and readers check (docs/spec/ledger.md §3.2). */
import { compareBytes } from "@sealane/verify/parts";
import { type MapWrites, PUBLIC_PREFIX, utf8, type WriteSet } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { NAME_BYTES_MAX } from "../limits.js";

export type Domain = "public" | "private";

export function isPublicMap(name: string): boolean {
  return name.startsWith(PUBLIC_PREFIX);
}

/**
 * Checks the name of a map, and its place after the `previous` one.
 * @param domain - Where a reader has found the map.
 * @throws {LedgerError} `too-large`, `bad-map`.
 */
export function checkMapName(name: string, bytes: Uint8Array, previous?: Uint8Array, domain?: Domain): void {
  const { length } = bytes;
  if (length > NAME_BYTES_MAX)
    throw new LedgerError("too-large", `a map name has ${length} bytes, but at most ${NAME_BYTES_MAX} are allowed`);
  if (domain !== undefined && isPublicMap(name) !== (domain === "public"))
    throw badMap(name, `must not be in the ${domain} domain`);
  if (previous !== undefined && compareBytes(previous, bytes) >= 0) throw badMap(name, "is out of order or repeated");
}

/** @throws {LedgerError} `bad-map`. */
export function checkKeyOrder(name: string, previous: Uint8Array | undefined, key: Uint8Array): void {
  if (previous !== undefined && compareBytes(previous, key) >= 0)
    throw badMap(name, "has keys that are out of order or repeated");
}

/** Both lists must ascend, so that one pass is enough. @throws {LedgerError} `bad-map`. */
export function checkChanges({ name, writes, removes }: MapWrites): void {
  if (writes.length + removes.length === 0) throw badMap(name, "has no changes");
  let next = 0;
  for (const key of removes) {
    for (let write = writes[next]; write !== undefined; write = writes[++next]) {
      const order = compareBytes(write[0], key);
      if (order === 0) throw badMap(name, "writes and removes the same key");
      if (order > 0) break;
    }
  }
}

export function badMap(name: string, what: string): LedgerError {
  return new LedgerError("bad-map", `map ${name} ${what}`);
}

/** Merges the maps of both domains into one write set, ascending by name. */
export function mergeDomains(publicMaps: WriteSet, privateMaps: WriteSet): WriteSet {
  if (privateMaps.length === 0) return publicMaps;
  if (publicMaps.length === 0) return privateMaps;
  return [...publicMaps, ...privateMaps].sort((a, b) => compareBytes(utf8(a.name), utf8(b.name)));
}

/** The value that a write set gives to a table with a single key. */
export function valueIn(writeSet: WriteSet, table: string): Uint8Array | undefined {
  return writesOf(writeSet, table)?.[0]?.[1];
}

export function writesOf(writeSet: WriteSet, table: string): MapWrites["writes"] | undefined {
  for (const { name, writes } of writeSet) if (name === table) return writes;
  return undefined;
}
