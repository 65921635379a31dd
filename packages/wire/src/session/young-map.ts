/**
 * A map for entries that come and go quickly, such as calls under way.
 *
 * V8 makes a new table for a `Map` whenever it grows or shrinks. Once a table is in the old
 * generation, all its successors are made there too. Each discarded one keeps its values alive
 * until the next full collection. So this class begins a new `Map` from time to time.
 */

/** A `Map` serves at least this many calls of `set`. */
const SETS_MIN = 64;
/** It also serves this many for each entry, so copying the entries costs little. */
const SETS_PER_ENTRY = 8;

export class YoungMap<K, V> {
  #map = new Map<K, V>();
  #sets = 0;

  get size(): number {
    return this.#map.size;
  }

  has(key: K): boolean {
    return this.#map.has(key);
  }

  get(key: K): V | undefined {
    return this.#map.get(key);
  }

  set(key: K, value: V): void {
    if (++this.#sets > SETS_MIN + SETS_PER_ENTRY * this.#map.size) {
      this.#map = new Map(this.#map);
      this.#sets = 0;
    }
    this.#map.set(key, value);
  }

  delete(key: K): boolean {
    return this.#map.delete(key);
  }

  clear(): void {
    this.#map.clear();
  }

  /** The entries, oldest first. A loop over them may call `delete`, but not `set`. */
  get entries(): ReadonlyMap<K, V> {
    return this.#map;
  }
}
