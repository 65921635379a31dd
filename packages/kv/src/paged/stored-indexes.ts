/**
 * Makes the indexes in a checkpoint fit the program that starts from it.
 *
 * An index stays if it has the same version, its functions have the same source text, and they
 * still give the stored places. Otherwise it is derived again from its map. A function that uses a
 * constant or a schema may have changed behind the same text. So it runs on every entry, unless the
 * index has a version. If somebody forgets to change that, a sample notices only a broad change.
 * `findStaleIndex` notices the others, while the store is in use.
 *
 * An index that the program does not declare stays until its map changes, because a tool without
 * the application may open a folder too.
 */
import { equalBytes } from "@sealane/wire";
import { BulkLoad } from "../bulk/bulk-load.js";
import { ownerOfIndex } from "../indexes.js";
import type { Maps } from "../maps.js";
import { anyEntryIn, dropTree, entriesIn, type WalkedEntry } from "../pages/walk.js";
import type { StateReader } from "../reader.js";

/** A map with at most this many entries is always compared completely. */
const COMPARED_MAX = 1_000;
/** In a larger one, this many are compared. Each start chooses others. */
const SAMPLE_ENTRIES = 64;
/** Deriving this many entries takes some milliseconds. */
const STEP_ENTRIES = 256;

type Entry = Pick<WalkedEntry, "key" | "value">;

/** A start goes through every entry of this map, which can take long. */
export interface IndexWork {
  readonly map: string;
  /** `stale` comes once before `derive`, if only a version had vouched for the wrong indexes. */
  readonly type: "compare" | "stale" | "derive";
  /** The part that is done, from 0 to 1. */
  readonly done?: number;
  /** All trees are built again, to make the file shorter. `map` is empty then. */
  readonly isShrinking?: true;
}

/** The indexes of one map. */
export interface StoredIndexes {
  readonly map: string;
  readonly definition: string;
  /** The last change of the map that they include. */
  readonly changedAt: number;
}

/** @param undeclared - From `adoptIndexes`. */
export function indexesToStore({ indexes, committed }: Maps, undeclared: readonly StoredIndexes[]): StoredIndexes[] {
  const declared = indexes.definitions.map((own) => ({ ...own, changedAt: committed.get(own.map)?.changedAt ?? 0 }));
  return [...declared, ...undeclared];
}

/**
 * Yields at each pause while it goes through a whole map.
 * @param random - Returns a random number below its argument.
 * @returns the indexes that stay although the program does not declare them.
 */
export function* adoptIndexes(
  maps: Maps,
  stored: readonly StoredIndexes[],
  random: (count: number) => number,
): Generator<IndexWork, StoredIndexes[], undefined> {
  const declared = new Map(maps.indexes.definitions.map(({ map, definition }) => [map, definition]));
  const kept: StoredIndexes[] = [];
  for (const each of stored) {
    const { map, definition, changedAt } = each;
    const { size = 0, changedAt: lastChange = 0 } = maps.latest.get(map) ?? {};
    if (changedAt !== lastChange || (declared.get(map) ?? definition) !== definition) continue;
    const isSampled = size > COMPARED_MAX && maps.indexes.vouchedBy(map) !== "nothing";
    if (!declared.has(map) || (isSampled ? samplesFit(maps, map, random) : yield* allFit(maps, map))) kept.push(each);
    else if (maps.indexes.vouchedBy(map) === "version") yield { map, type: "stale" };
  }
  const isKept = (map: string | undefined): boolean => kept.some((each) => each.map === map);
  const changes = maps.pages.begin();
  for (const [name, { root }] of [...maps.latest]) {
    const owner = ownerOfIndex(name);
    if (owner === undefined || isKept(owner)) continue;
    maps.latest.delete(name);
    for (const _ of dropTree(maps.pages, root)) maps.pages.commit(changes);
  }
  for (const name of declared.keys()) {
    const version = isKept(name) ? undefined : maps.latest.get(name);
    if (version === undefined) continue;
    const load = new BulkLoad(maps);
    let count = 0;
    for (const entry of entriesIn(maps.pages, version.root)) {
      if (count++ % STEP_ENTRIES === 0) yield { map: name, type: "derive", done: count / version.size / 2 };
      load.addToIndexes(name, version.changedAt, entry);
    }
    for (const done of load.build()) yield { map: name, type: "derive", done: (1 + done) / 2 };
  }
  maps.commitAll();
  return kept.filter(({ map }) => !declared.has(map));
}

/**
 * Checks every entry of the indexes that only a version vouches for. It pauses after each one, and
 * the store may change then. It begins at random entries, because a process may end before it does.
 * @returns the first map whose indexes do not fit it.
 */
export function* findStaleIndex(
  maps: Maps,
  latest: StateReader,
  random: (count: number) => number,
): Generator<undefined, string | undefined, undefined> {
  const trees = [...maps.latest.keys()].filter(
    (name) => maps.indexes.vouchedBy(ownerOfIndex(name) ?? name) === "version",
  );
  trees.push(...trees.splice(0, trees.length === 0 ? 0 : random(trees.length)));
  for (const name of trees) {
    const root = maps.latest.get(name)?.root;
    // A log may grow faster than this check, so it ends at the key that is the last one now.
    const [[last] = []] = latest.entries(name, { reverse: true, limit: 1 });
    if (root === undefined || last === undefined) continue;
    const middle = anyEntryIn(maps.pages, root, random).key;
    for (const range of [{ gte: middle, lte: last }, { lt: middle }]) {
      for (const [key, value] of latest.entries(name, range)) {
        if (!fits(maps, name, { key, value })) return ownerOfIndex(name) ?? name;
        yield;
      }
    }
  }
  return undefined;
}

/** Compares sums of hashes, so that it reads the map and each index only once, and in order. */
function* allFit(maps: Maps, map: string): Generator<IndexWork, boolean, undefined> {
  const sums = new Map<string, { low: number; high: number }>();
  function add(index: string, place: Uint8Array, sign: 1 | -1): void {
    let [low, high] = [place.length + 1, 0x9e3779b9];
    for (const byte of place) {
      low = Math.imul((low ^ (low >>> 15)) + byte, 0x2c1b3c6d);
      high = Math.imul(high ^ (high >>> 13) ^ low, 0x297a2d39);
    }
    const sum = sums.get(index) ?? { low: 0, high: 0 };
    sum.low = (sum.low + sign * (low ^ (low >>> 15))) | 0;
    sum.high = (sum.high + sign * (high ^ (high >>> 13))) | 0;
    sums.set(index, sum);
  }
  const isLong = (maps.latest.get(map)?.size ?? 0) > COMPARED_MAX;
  let count = 0;
  for (const [name, { root }] of maps.latest) {
    if (name !== map && ownerOfIndex(name) !== map) continue;
    for (const entry of entriesIn(maps.pages, root)) {
      if (isLong && count++ % STEP_ENTRIES === 0) yield { map, type: "compare" };
      if (name !== map) add(name, entry.key, -1);
      else for (const index of derived(maps, map, entry)) for (const [place] of index.writes) add(index.name, place, 1);
    }
  }
  return [...sums.values()].every(({ low, high }) => low === 0 && high === 0);
}

function samplesFit(maps: Maps, map: string, random: (count: number) => number): boolean {
  for (const [name, { root }] of maps.latest) {
    if (name !== map && ownerOfIndex(name) !== map) continue;
    for (let left = SAMPLE_ENTRIES; left > 0; left--)
      if (!fits(maps, name, anyEntryIn(maps.pages, root, random))) return false;
  }
  return true;
}

/** An entry of a map must have all its places, and a place in an index must have its entry. */
function fits(maps: Maps, tree: string, entry: Entry): boolean {
  const map = ownerOfIndex(tree);
  if (map === undefined) {
    return derived(maps, tree, entry).every(({ name, writes }) =>
      writes.every(([place]) => maps.latestValue(name, place) !== undefined),
    );
  }
  const key = maps.indexes.entryKeyIn(tree, entry.key);
  const value = maps.latestValue(map, key);
  const expected = value && derived(maps, map, { key, value }).find(({ name }) => name === tree);
  return expected?.writes.some(([place]) => equalBytes(place, entry.key)) === true;
}

function derived({ indexes }: Maps, name: string, { key, value }: Entry) {
  return indexes.follow({ name, writes: [[key, value]], removes: [] }, () => undefined);
}
