/** Names a map and says how its keys and values become bytes. */
import { ANY, checkOptions } from "@sealane/wire/internal";
import type { Codec } from "./codecs.js";

/** A map with typed keys and values. It holds no data: readers and transactions open it. */
export interface MapHandle<K, V, I = unknown> {
  readonly name: string;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly indexes?: Indexed<K, V, I>;
}

/**
 * Lists the entries of a map in the order of something in them.
 *
 * Write sets and snapshots do not contain indexes, because each store derives them. An index needs
 * about 60 bytes for each entry, besides the key and what it sorts by. Each change of an entry
 * reads the old and the new value once more.
 *
 * A transaction cannot write an entry on which `of` or a codec throws. If the map has such an entry
 * from before, every search by this index fails until you change or remove that entry, or fix the
 * index. You can still reach the entry by its key.
 */
export interface Index<K, V, By> {
  /** A search by range needs a codec that keeps the order, such as `utf8Text` or `integer`. */
  readonly key: Codec<By>;
  /**
   * Returns what the entry is sorted by, or undefined to leave it out. Every node calls this again
   * for the same entry, so the result must depend on nothing else.
   */
  of(value: V, key: K): By | undefined;
  /**
   * Your promise to change this number whenever a stored entry could get another place, through
   * `of` or through the map's schema. A node then starts without reading the whole map.
   *
   * A node stores its indexes, and derives one again when it has changed. But it cannot see into a
   * schema, a constant or another function. So if the map has a schema, or `of` does more than pick
   * fields, each start compares the index with every entry. If each index of the map has a
   * `version`, a start checks only a sample.
   *
   * If you forget to change the number, a search can miss an entry, and fails if it meets one at
   * its old place. A slow check in the background finds that mistake. The node then warns, and
   * takes no calls while it derives the index again. A short program ends before that check. So
   * leave `version` out unless you need the quick start.
   */
  readonly version?: number | undefined;
}

type Indexed<K, V, I> = { readonly [Name in keyof I]: Index<K, V, I[Name]> };

/** A map whose indexes a store can keep. */
export type IndexedMap = MapHandle<unknown, unknown, Readonly<Record<string, unknown>>>;

/**
 * Declares a typed map.
 * @param name - 1 to `MAP_NAME_CHARS_MAX` printable ASCII characters. If it starts with `public:`,
 * everyone can read the map in the ledger.
 * @param definition.indexes - Other orders in which `entriesBy` lists the entries. The ledger does
 * not contain them. A store keeps them only if it is made with this map.
 * @example
 * const ships = map("ships", {
 *   key: utf8Text,
 *   value: json((value) => Ship.parse(value)),
 *   indexes: { port: { key: utf8Text, of: (ship) => ship.port } },
 * });
 * tx.map(ships).put("Vega", { port: "Hamburg" });
 * tx.map(ships).entriesBy("port", { prefix: ["Hamburg"] });
 */
export function map<K, V, I = unknown>(
  name: string,
  definition: { readonly key: Codec<K>; readonly value: Codec<V>; readonly indexes?: Indexed<K, V, I> },
): MapHandle<K, V, I> {
  checkOptions("map", definition, { key: ANY, value: ANY, indexes: ANY });
  for (const index of Object.values(definition.indexes ?? {}))
    checkOptions("an index", index, { key: ANY, of: ANY, version: ANY });
  return { name, ...definition };
}
