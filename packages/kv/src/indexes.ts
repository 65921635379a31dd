/**
 * Secondary indexes: the entries of a map in another order.
 *
 * The store keeps each index as a map of its own, and derives its changes from those of the indexed
 * map. So an index has versions like every map, and needs no code for commits and rollbacks. Write
 * sets and snapshots do not contain it, because each store derives it again.
 *
 * The keys of an index are tuples: what it sorts by, and the key of the entry. The values are
 * empty. One more such map has the keys of the entries that an index has failed on.
 */
import { equalBytes, type MapWrites } from "@sealane/wire";
import { checkKey } from "./check.js";
import { KvError } from "./errors.js";
import type { IndexedMap } from "./map-handle.js";
import { tuple } from "./ordered-codecs.js";

/** No other map can have a line break in its name. */
const SEPARATOR = "\n";
const NOTHING = new Uint8Array(0);

/** Gets the error of an entry that an index cannot take. If it returns, the entry is left out. */
type Refuse = (error: unknown) => void;
const leaveOut: Refuse = () => {};

/** The indexes that a store keeps. */
export class Indexes {
  readonly #maps: ReadonlyMap<string, IndexesOfMap>;

  /** @param indexedMaps - If a map is given twice, the last one counts. */
  constructor(indexedMaps: readonly IndexedMap[]) {
    this.#maps = new Map(indexedMaps.map((handle) => [handle.name, new IndexesOfMap(handle)]));
  }

  /** Whether the store keeps indexes of this map. */
  has(map: string): boolean {
    return this.#maps.has(map);
  }

  /** The name of the map that holds an index. @throws {KvError} `no-index` */
  nameOf(map: string, index: string): string {
    const name = map + SEPARATOR + index;
    if (this.#maps.get(map)?.names.includes(name)) return name;
    const what = `this store does not keep the index ${index} of map ${map}`;
    throw new KvError("no-index", `${what}: add the map to indexedMaps in defineApp, or to new Store([…])`);
  }

  /** @throws {KvError} `no-index` when a map declares an index that the store does not keep. */
  requireAll({ name, indexes }: { readonly name: string; readonly indexes?: object | undefined }): void {
    if (indexes !== undefined) for (const index of Object.keys(indexes)) this.nameOf(name, index);
  }

  /**
   * Derives how the indexes of a map change.
   * @param valueBefore - Returns the value that a key had before.
   * @param refuse - Called for written entries. Without it, those that do not fit are left out.
   */
  follow(
    { name, writes, removes }: MapWrites,
    valueBefore: (key: Uint8Array) => Uint8Array | undefined,
    refuse: Refuse = leaveOut,
  ): readonly MapWrites[] {
    const indexes = this.#maps.get(name);
    if (indexes === undefined) return [];
    const empty = (index: string) => ({ name: index, writes: [] as Write[], removes: [] as Uint8Array[] });
    const changes = indexes.names.map(empty);
    const failed = empty(leftOutName(name));
    const move = (key: Uint8Array, value: Uint8Array | undefined): void => {
      let hadFailed = false;
      let hasFailed = false;
      const before = indexes.placesOf(key, valueBefore(key), () => {
        hadFailed = true;
      });
      const after = indexes.placesOf(key, value, (error) => {
        hasFailed = true;
        refuse(error);
      });
      if (hasFailed && !hadFailed) failed.writes.push([key, NOTHING]);
      if (hadFailed && !hasFailed) failed.removes.push(key);
      for (const [index, change] of changes.entries()) {
        const from = before[index];
        const to = after[index];
        if (from !== undefined && to !== undefined && equalBytes(from, to)) continue;
        if (from !== undefined) change.removes.push(from);
        if (to !== undefined) change.writes.push([to, NOTHING]);
      }
    };
    for (const key of removes) move(key, undefined);
    for (const [key, value] of writes) move(key, value);
    return failed.writes.length + failed.removes.length === 0 ? changes : [...changes, failed];
  }

  /** Why an index leaves out an entry. */
  errorOf(map: string, key: Uint8Array, value: Uint8Array | undefined): unknown {
    const errors: unknown[] = [];
    this.#maps.get(map)?.placesOf(key, value, (error) => errors.push(error));
    return errors[0];
  }
}

/** The name of the map that has the keys which an index of this map has failed on. */
export function leftOutName(map: string): string {
  return SEPARATOR + map;
}

type Write = MapWrites["writes"][number];

/** Whether a map is an index, which the store has derived from another map. */
export function isIndex(name: string): boolean {
  return name.includes(SEPARATOR);
}

class IndexesOfMap {
  readonly names: readonly string[];
  readonly #handle: IndexedMap;
  /** For each index, what returns the key of an entry in it. */
  readonly #places: readonly ((key: unknown, value: unknown) => Uint8Array | undefined)[];

  constructor(handle: IndexedMap) {
    const indexes = Object.entries(handle.indexes ?? {});
    this.#handle = handle;
    this.names = indexes.map(([name]) => handle.name + SEPARATOR + name);
    this.#places = indexes.map(([, { key: codec, of }]) => {
      const places = tuple(codec, handle.key);
      return (key, value) => {
        const sortedBy = of(value, key);
        if (sortedBy === undefined) return undefined;
        const place = places.encode([sortedBy, key]);
        checkKey(place);
        return place;
      };
    });
  }

  /** The keys of an entry in the indexes. Undefined where it has none. */
  placesOf(id: Uint8Array, bytes: Uint8Array | undefined, refuse: Refuse): readonly (Uint8Array | undefined)[] {
    if (bytes === undefined) return [];
    const { key, value } = this.#handle;
    const entry = attempt(() => [key.decode(id), value.decode(bytes)] as const, refuse);
    return this.#places.map((placeOf) => entry && attempt(() => placeOf(...entry), refuse));
  }
}

function attempt<T>(run: () => T, refuse: Refuse): T | undefined {
  try {
    return run();
  } catch (error) {
    refuse(error);
    return undefined;
  }
}
