/**
 * The keys of one map in the order of a snapshot. They are sorted by a radix sort, which can pause
 * anywhere, so a map with millions of keys does not block the node. No choice of keys makes it
 * slower.
 *
 * Each key needs 16 bytes while sorting, and 4 bytes afterwards.
 */

import { compareBytes } from "@sealane/verify/parts";
import { LedgerError } from "../errors.js";
import { SNAPSHOT_KEYS_MAX } from "../limits.js";
import { keyRank } from "./key-order.js";
import { padded, type SnapshotEntries, type SnapshotEntry } from "./layout.js";

/** How many keys to process between two pauses. Each step takes about a millisecond. */
const READ_STEP_KEYS = 1_024;
const FIRST_STEP_KEYS = 64;
const MOVE_STEP_KEYS = 32_768;
const COMPARE_STEP_KEYS = 8_192;

const RADIX_BITS = 8;
const RADIX = 1 << RADIX_BITS;
const RANK_BITS = 32;

/** Where each key is, and its hash. */
interface Columns {
  readonly places: Uint32Array;
  readonly ranks: Uint32Array;
}

export class SortedEntries {
  readonly #entries: SnapshotEntries;
  readonly #places: Uint32Array;
  /** The padded length of all keys and values. */
  readonly bytes: number;

  private constructor(entries: SnapshotEntries, places: Uint32Array, bytes: number) {
    this.#entries = entries;
    this.#places = places;
    this.bytes = bytes;
  }

  /**
   * Reads and sorts the entries of a map. Yields where it can pause.
   * @param name - The name of the map, for errors.
   * @throws {LedgerError} `too-large` for more than `SNAPSHOT_KEYS_MAX` keys, `bad-map` for a
   * repeated key.
   */
  static *sort(entries: SnapshotEntries, name: string): Generator<undefined, SortedEntries, undefined> {
    const { length } = entries;
    if (length > SNAPSHOT_KEYS_MAX)
      throw new LedgerError("too-large", `map ${name} has more than ${SNAPSHOT_KEYS_MAX} keys`);
    let from = columns(length);
    let count = 0;
    let bytes = 0;
    // The first steps are shorter, because the engine has not compiled this code yet.
    let pauseAt = FIRST_STEP_KEYS;
    for (const place of entries.keys()) {
      const { key, value } = entryAt(entries, place);
      from.places[count] = place;
      from.ranks[count] = keyRank(key);
      bytes += padded(key.length) + padded(value.length);
      if (++count < pauseAt) continue;
      pauseAt += Math.min(count, READ_STEP_KEYS);
      yield undefined;
    }
    let to = columns(length);
    for (let shift = 0; shift < RANK_BITS; shift += RADIX_BITS) {
      yield* pass(from, to, shift);
      [from, to] = [to, from];
    }
    yield* settleTies(entries, from, name);
    return new SortedEntries(entries, from.places, bytes);
  }

  get length(): number {
    return this.#places.length;
  }

  /** @param index - The position in sorted order. */
  at(index: number): SnapshotEntry {
    return entryAt(this.#entries, this.#places[index] ?? 0);
  }
}

function columns(length: number): Columns {
  return { places: new Uint32Array(length), ranks: new Uint32Array(length) };
}

function entryAt(entries: SnapshotEntries, place: number): SnapshotEntry {
  const entry = entries.at(place);
  if (entry === undefined) throw new RangeError(`the map has no entry at ${place}`);
  return entry;
}

/**
 * One pass of the radix sort. It orders the keys by eight bits of their hash, from bit `shift` on.
 * Keys with the same eight bits keep their order.
 */
function* pass(from: Columns, to: Columns, shift: number): Generator<undefined, void, undefined> {
  const next = new Uint32Array(RADIX + 1); // for each digit, the index of its next key
  const digitAt = (index: number): number => ((from.ranks[index] ?? 0) >>> shift) & (RADIX - 1);
  for (let index = 0; index < from.ranks.length; index++) {
    const digit = digitAt(index);
    next[digit + 1] = (next[digit + 1] ?? 0) + 1;
    if (index % MOVE_STEP_KEYS === MOVE_STEP_KEYS - 1) yield undefined;
  }
  for (let digit = 0; digit < RADIX; digit++) next[digit + 1] = (next[digit + 1] ?? 0) + (next[digit] ?? 0);
  for (let index = 0; index < from.ranks.length; index++) {
    const digit = digitAt(index);
    const target = next[digit] ?? 0;
    to.places[target] = from.places[index] ?? 0;
    to.ranks[target] = from.ranks[index] ?? 0;
    next[digit] = target + 1;
    if (index % MOVE_STEP_KEYS === MOVE_STEP_KEYS - 1) yield undefined;
  }
}

/**
 * Orders keys with the same hash by their bytes. Among a million keys, about a hundred share their
 * hash with another.
 */
function* settleTies(
  entries: SnapshotEntries,
  { places, ranks }: Columns,
  name: string,
): Generator<undefined, void, undefined> {
  for (let start = 0, end = 1; start < ranks.length; start = end, end = start + 1) {
    while (end < ranks.length && ranks[end] === ranks[start]) end++;
    if (end - start > 1) sortByKey(entries, places.subarray(start, end), name);
    if (Math.floor(start / COMPARE_STEP_KEYS) !== Math.floor(end / COMPARE_STEP_KEYS)) yield undefined;
  }
}

function sortByKey(entries: SnapshotEntries, places: Uint32Array, name: string): void {
  const tied = Array.from(places, (place) => ({ place, key: entryAt(entries, place).key }));
  tied.sort((a, b) => compareBytes(a.key, b.key));
  for (const [index, { place, key }] of tied.entries()) {
    const next = tied[index + 1];
    if (next !== undefined && compareBytes(key, next.key) === 0)
      throw new LedgerError("bad-map", `map ${name} has a repeated key`);
    places[index] = place;
  }
}
