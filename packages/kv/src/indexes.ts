/**
 * Secondary indexes: the entries of a map in another order.
 *
 * The store keeps each index as a map of its own, and derives its changes from those of the indexed
 * map. So an index has versions like every map, and needs no code for commits and rollbacks. Write
 * sets and snapshots do not contain it, because each store derives it again.
 *
 * The keys of an index are tuples: what it sorts by, and the key of the entry. The values are
 * empty. More such maps have the keys of the entries that an index has failed on: one for each
 * index, and one for all indexes of a map. They depend only on the state, so a search fails on
 * every node or on none.
 */
import { equalBytes, type MapWrites } from "@sealane/wire";
import { checkKey } from "./check.js";
import { type Codec, rawBytes } from "./codecs.js";
import { KvError } from "./errors.js";
import { formOf, givenTo } from "./forms.js";
import type { IndexedMap } from "./map-handle.js";
import { tuple } from "./ordered-codecs.js";
import { isSelfContained } from "./paged/self-contained.js";

/** No other map can have a line break in its name. */
const SEPARATOR = "\n";
const NOTHING = new Uint8Array(0);

/** Gets the error of an entry that an index cannot take. If it returns, the entry is left out. */
type Refuse = (error: unknown) => void;
const leaveOut: Refuse = () => {};

/** The key of an entry in an index, or why the index cannot take the entry. */
type Place = Uint8Array | undefined | Misfit;

/** The source text of a function is proof. A version is only the word of the programmer. */
type Voucher = "source" | "version" | "nothing";

class Misfit {
  readonly error: unknown;

  constructor(error: unknown) {
    this.error = error;
  }
}

/** The part of a reader that tells whether an index lacks entries. */
interface State {
  size(map: string): number;
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  entries(map: string): Iterable<readonly [key: Uint8Array, value: Uint8Array]>;
}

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

  /** For each map, a text that changes when the code of its indexes does. */
  get definitions(): { readonly map: string; readonly definition: string }[] {
    return Array.from(this.#maps, ([map, { definition }]) => ({ map, definition }));
  }

  /** What shows that the same definition still gives a map's entries the same places. */
  vouchedBy(map: string): Voucher {
    return this.#maps.get(map)?.vouchedBy ?? "nothing";
  }

  /** The key of the entry that a key of an index, or of its list of failures, stands for. */
  entryKeyIn(index: string, place: Uint8Array): Uint8Array {
    return index.startsWith(SEPARATOR) ? place : tuple(rawBytes, rawBytes).decode(place)[1];
  }

  /** The name of the map that holds an index. @throws {KvError} `no-index` */
  nameOf(map: string, index: string): string {
    const name = map + SEPARATOR + index;
    if (this.#maps.get(map)?.names.includes(name)) return name;
    const what = `this store does not keep the index ${index} of map ${map}`;
    throw new KvError("no-index", `${what}: add the map to indexedMaps in defineApp, or to new Store([…])`);
  }

  /**
   * Like `nameOf`, for a search. An entry that the index could not take may belong anywhere in it,
   * so no range of the index is known to be complete.
   * @throws {KvError} `no-index`; `malformed` while the index lacks such an entry.
   */
  nameOfComplete(state: State, map: string, index: string): string {
    const name = this.nameOf(map, index);
    if (state.size(leftOutName(name)) === 0) return name;
    // The size does not count what a transaction has fixed, but its entries do.
    const [[key] = []] = state.entries(leftOutName(name));
    if (key === undefined) return name;
    const what = `the index ${index} of map ${map} cannot take an older entry, so a search could miss it`;
    const cause = this.#maps.get(map)?.errorOf(key, state.get(map, key), name);
    throw new KvError("malformed", `${what}: change or remove that entry, or fix the index`, { cause });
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
    const leftOut = new Map<string, ReturnType<typeof empty>>();
    const note = (owner: string, key: Uint8Array, hadFailed: boolean, hasFailed: boolean): void => {
      if (hadFailed === hasFailed) return;
      const change = leftOut.get(owner) ?? empty(leftOutName(owner));
      leftOut.set(owner, change);
      if (hasFailed) change.writes.push([key, NOTHING]);
      else change.removes.push(key);
    };
    const move = (key: Uint8Array, value: Uint8Array | undefined): void => {
      const before = indexes.placesOf(key, valueBefore(key));
      const after = indexes.placesOf(key, value);
      const misfit = after.find(isMisfit);
      if (misfit !== undefined) refuse(misfit.error);
      note(name, key, before.some(isMisfit), misfit !== undefined);
      for (const [index, change] of changes.entries()) {
        const from = before[index];
        const to = after[index];
        note(change.name, key, isMisfit(from), isMisfit(to));
        if (isKey(from) && isKey(to) && equalBytes(from, to)) continue;
        if (isKey(from)) change.removes.push(from);
        if (isKey(to)) change.writes.push([to, NOTHING]);
      }
    };
    for (const key of removes) move(key, undefined);
    for (const [key, value] of writes) move(key, value);
    return leftOut.size === 0 ? changes : [...changes, ...leftOut.values()];
  }

  /** Why an index leaves out an entry. */
  errorOf(map: string, key: Uint8Array, value: Uint8Array | undefined): unknown {
    return this.#maps.get(map)?.placesOf(key, value).find(isMisfit)?.error;
  }
}

/**
 * The name of the map that has the keys which an index has failed on.
 * @param owner - The name of an index, or that of a map for all of its indexes.
 */
export function leftOutName(owner: string): string {
  return SEPARATOR + owner;
}

type Write = MapWrites["writes"][number];

/** Whether a map is an index, which the store has derived from another map. */
export function isIndex(name: string): boolean {
  return name.includes(SEPARATOR);
}

/** The map from which an index is derived. Undefined for any other map. */
export function ownerOfIndex(name: string): string | undefined {
  return isIndex(name) ? name.split(SEPARATOR).find((part) => part !== "") : undefined;
}

class IndexesOfMap {
  readonly names: readonly string[];
  readonly #handle: IndexedMap;
  /** For each index, what returns the key of an entry in it. */
  readonly #places: readonly ((key: unknown, value: unknown) => Uint8Array | undefined)[];

  constructor(handle: IndexedMap) {
    const indexes = Object.entries(handle.indexes ?? {});
    // Two versions such as NaN would look equal, and so keep an index that has changed.
    const [invalid] = indexes.find(([, { version }]) => version !== undefined && !Number.isFinite(version)) ?? [];
    if (invalid !== undefined)
      throw new TypeError(`the version of the index ${invalid} of map ${handle.name} must be a number`);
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

  get definition(): string {
    const { key, value, indexes = {} } = this.#handle;
    const own = Object.entries(indexes).map(([name, index]) => [
      name,
      textOf(index.key),
      String(index.of),
      index.version,
    ]);
    return JSON.stringify([textOf(key), textOf(value), own]);
  }

  get vouchedBy(): Voucher {
    const { key, value, indexes = {} } = this.#handle;
    const opaque = Object.values(indexes).filter((index) =>
      [index.of, ...[key, value, index.key].flatMap(givenTo)].some(
        (given) => typeof given === "function" && !isSelfContained(String(given)),
      ),
    );
    if (opaque.length === 0) return "source";
    return opaque.every(({ version }) => version !== undefined) ? "version" : "nothing";
  }

  /** The places of an entry in the indexes. Undefined where it has none. */
  placesOf(id: Uint8Array, bytes: Uint8Array | undefined): readonly Place[] {
    if (bytes === undefined) return [];
    const { key, value } = this.#handle;
    const entry = attempt(() => [key.decode(id), value.decode(bytes)] as const);
    return this.#places.map((placeOf) => (isMisfit(entry) ? entry : attempt(() => placeOf(...entry))));
  }

  /** Why the index with this name cannot take an entry. */
  errorOf(id: Uint8Array, bytes: Uint8Array | undefined, name: string): unknown {
    const place = this.placesOf(id, bytes)[this.names.indexOf(name)];
    return isMisfit(place) ? place.error : undefined;
  }
}

function textOf(codec: Codec<unknown>): unknown {
  return [formOf(codec), ...givenTo(codec).map(String)];
}

function attempt<T>(run: () => T): T | Misfit {
  try {
    return run();
  } catch (error) {
    return new Misfit(error);
  }
}

function isMisfit(place: unknown): place is Misfit {
  return place instanceof Misfit;
}

function isKey(place: Place): place is Uint8Array {
  return place !== undefined && !isMisfit(place);
}
