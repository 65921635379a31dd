/** Reads maps: in the latest state, in the committed state, or in a transaction. */
import { equalBytes, type TxId } from "@sealane/wire";
import { KvError } from "./errors.js";
import { type Indexes, isIndex } from "./indexes.js";
import { compareKeys } from "./key-id.js";
import type { MapHandle } from "./map-handle.js";
import { tuple } from "./ordered-codecs.js";
import type { PageRef } from "./pages/page-file.js";
import { EMPTY } from "./pages/pages.js";
import type { EntryAddress, Tree } from "./pages/tree.js";
import { boundsOf, next, type Range } from "./range.js";
import { encodeRange } from "./typed-range.js";

/** "latest" has everything that was applied, "committed" only what is committed. */
export type StateName = "latest" | "committed";

/**
 * Reads the maps of one state. A map that nobody has written is empty. All bytes that these methods
 * return are copies.
 */
export abstract class Reader {
  /** @internal The indexes that the store keeps. */
  abstract readonly indexes: Indexes;
  /** The value of a key, or undefined. */
  abstract get(map: string, key: Uint8Array): Uint8Array | undefined;
  abstract has(map: string, key: Uint8Array): boolean;
  /** The transaction that wrote the value of a key, or undefined. */
  abstract versionOf(map: string, key: Uint8Array): TxId | undefined;
  /** The number of keys, in constant time. */
  abstract size(map: string): number;
  /** The names of all maps with at least one key, in ascending order. */
  abstract maps(): string[];
  /**
   * The keys and values of a map, or of a part of it, in the order of the keys. This takes time
   * only for the entries that the loop visits. If the state changes during the loop, the loop
   * continues after its last key in the new state.
   */
  abstract entries(
    map: string,
    range?: Range<Uint8Array>,
  ): Generator<[key: Uint8Array, value: Uint8Array], void, undefined>;

  /** Whether a key has exactly this value. */
  holds(map: string, key: Uint8Array, value: Uint8Array): boolean {
    const held = this.get(map, key);
    return held !== undefined && equalBytes(held, value);
  }

  /** Opens a map with typed keys and values. */
  map<K, V, I>(handle: MapHandle<K, V, I>): TypedReader<K, V, I> {
    return new TypedReader(this, handle);
  }
}

/**
 * Reads a map with typed keys and values. All methods throw `KvError` `malformed` if the codec
 * cannot read stored bytes.
 */
export class TypedReader<K, V, I = unknown> {
  protected readonly handle: MapHandle<K, V, I>;
  readonly #reader: Reader;

  constructor(reader: Reader, handle: MapHandle<K, V, I>) {
    this.handle = handle;
    this.#reader = reader;
  }

  /** The value of a key, or undefined. */
  get(key: K): V | undefined {
    const bytes = this.#reader.get(this.handle.name, this.handle.key.encode(key));
    return bytes === undefined ? undefined : this.handle.value.decode(bytes);
  }

  has(key: K): boolean {
    return this.#reader.has(this.handle.name, this.handle.key.encode(key));
  }

  /** The transaction that wrote the value of a key, or undefined. */
  versionOf(key: K): TxId | undefined {
    return this.#reader.versionOf(this.handle.name, this.handle.key.encode(key));
  }

  /** The number of keys. */
  get size(): number {
    return this.#reader.size(this.handle.name);
  }

  /**
   * The entries of the map, or of a part of it, in the order of the keys. The loop may change the
   * map. If the codec of the keys does not keep their order, they come in the order of their bytes.
   * @throws {KvError} `bad-range` for an empty prefix, and for a range that needs an order which
   * the codec does not keep.
   * @example
   * const names = Array.from(reader.map(berths).entries({ prefix: "V", limit: 10 }), ([name]) => name);
   */
  *entries(range: Range<K> = {}): Generator<[key: K, value: V], void, undefined> {
    const { key: keys, value: values, name } = this.handle;
    for (const [key, value] of this.#reader.entries(name, encodeRange(`map ${name}`, keys, range)))
      yield [keys.decode(key), values.decode(value)];
  }

  /**
   * The entries of the map in the order of an index. Each comes with what the index sorts by, and
   * with its key. Both together are also the keys of the range. The loop may change the map.
   * @throws {KvError} `no-index` when the store was made without this map. `malformed` while the
   * map has an older entry that this index cannot take, because the search could miss it. Also if
   * it meets an entry that has moved, although the `version` of the index has not changed.
   * @example
   * const page = [...reader.map(ships).entriesBy("port", { prefix: ["Hamburg"], limit: 50 })];
   * const last = page.at(-1)?.[0]; // such as ["Hamburg", "Vega"]
   * reader.map(ships).entriesBy("port", { prefix: ["Hamburg"], gt: last, limit: 50 }); // the next page
   */
  *entriesBy<Name extends keyof I & string>(
    index: Name,
    range: Range<readonly [I[Name], K]> = {},
  ): Generator<[at: readonly [I[Name], K], value: V], void, undefined> {
    const { key, name, indexes } = this.handle;
    const map = this.#reader.indexes.nameOfComplete(this.#reader, name, index);
    if (indexes === undefined) return;
    const { key: sorted, of, version } = indexes[index];
    const places = tuple<readonly [I[Name], K]>(sorted, key);
    for (const [place] of this.#reader.entries(map, encodeRange(`the index ${index} of map ${name}`, places, range))) {
      const at = places.decode(place);
      const value = this.get(at[1]);
      if (value === undefined) continue;
      if (version !== undefined) {
        // An index by owner must not show the entry of another owner.
        const by = of(value, at[1]);
        if (by === undefined || !equalBytes(places.encode([by, at[1]]), place))
          throw new KvError("malformed", `the index ${index} of map ${name} has changed: give it a new version`);
      }
      yield [at, value];
    }
  }
}

/** One version of a map. */
export interface MapVersion {
  /** Its tree. */
  readonly root: PageRef;
  /** The number of keys. */
  readonly size: number;
  /** The bytes of the keys and values, with what a snapshot adds to each. */
  readonly bytes: number;
  /** The seqno of the last change, which may be a removal. */
  readonly changedAt: number;
}

/** Reads the latest or the committed state of a store. */
export interface StateReader extends Reader {
  /** The seqno of the last change of a map, which may be a removal. It is 0 for an empty map. */
  changedAt(map: string): number;
}

/** Reads one state of a store. Each call sees the state at that moment. */
export class StoreReader extends Reader implements StateReader {
  override readonly indexes: Indexes;
  readonly #tree: Tree;
  readonly #maps: ReadonlyMap<string, MapVersion>;
  /** Counts the changes of the store and of its cache. Places are valid only between two. */
  readonly #changeCount: () => number;

  constructor(tree: Tree, maps: ReadonlyMap<string, MapVersion>, indexes: Indexes, changeCount: () => number) {
    super();
    this.indexes = indexes;
    this.#tree = tree;
    this.#maps = maps;
    this.#changeCount = changeCount;
  }

  override get(map: string, key: Uint8Array): Uint8Array | undefined {
    const place = this.#find(map, key);
    return place === undefined ? undefined : this.#tree.valueAt(place).slice();
  }

  override has(map: string, key: Uint8Array): boolean {
    return this.#find(map, key) !== undefined;
  }

  /** This copies nothing. */
  override holds(map: string, key: Uint8Array, value: Uint8Array): boolean {
    const place = this.#find(map, key);
    return place !== undefined && equalBytes(this.#tree.valueAt(place), value);
  }

  override versionOf(map: string, key: Uint8Array): TxId | undefined {
    const place = this.#find(map, key);
    return place === undefined ? undefined : this.#tree.txIdAt(place);
  }

  override size(map: string): number {
    return this.#maps.get(map)?.size ?? 0;
  }

  changedAt(map: string): number {
    return this.#maps.get(map)?.changedAt ?? 0;
  }

  override maps(): string[] {
    return [...this.#maps.keys()].filter((name) => !isIndex(name)).sort();
  }

  override *entries(
    map: string,
    range: Range<Uint8Array> = {},
  ): Generator<[key: Uint8Array, value: Uint8Array], void, undefined> {
    const { reverse = false, limit = Number.POSITIVE_INFINITY } = range;
    let { from, before } = boundsOf(range);
    for (let left = limit; left > 0;) {
      const root = this.#rootOf(map);
      const run = reverse ? this.#tree.runBefore(root, before) : this.#tree.runFrom(root, from);
      const changes = this.#changeCount();
      let last: Uint8Array | undefined;
      for (let index = 0; index < run.count && left > 0 && this.#changeCount() === changes; index++, left--) {
        const place = run.first + (reverse ? run.count - 1 - index : index);
        last = this.#tree.keyAt(place).slice();
        if (reverse ? compareKeys(last, from) < 0 : before !== undefined && compareKeys(last, before) >= 0) return;
        yield [last, this.#tree.valueAt(place).slice()];
      }
      const isChanged = this.#changeCount() !== changes;
      const bound = isChanged ? last : run.next;
      if (bound === undefined) return;
      if (reverse) before = bound;
      else from = isChanged ? next(bound) : bound;
    }
  }

  #find(map: string, key: Uint8Array): EntryAddress | undefined {
    return this.#tree.find(this.#rootOf(map), key);
  }

  #rootOf(map: string): PageRef {
    return this.#maps.get(map)?.root ?? EMPTY;
  }
}
