/** Names a map and says how its keys and values become bytes. */
import type { Codec } from "./codecs.js";

/** A map with typed keys and values. It holds no data: readers and transactions open it. */
export interface MapHandle<K, V, I = unknown> {
  readonly name: string;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly indexes?: Indexed<K, V, I>;
}

/** Lists the entries of a map in the order of something in them. */
export interface Index<K, V, By> {
  /** Its bytes must keep the order, as those of `utf8Text`, `integer` and `tuple` do. */
  readonly key: Codec<By>;
  /**
   * Returns what the entry is sorted by, or undefined to leave it out. Every node calls this again
   * for the same entry, so the result must depend on nothing else.
   */
  of(value: V, key: K): By | undefined;
  /**
   * Your promise to change this number whenever a stored entry could get another place, through
   * `of` or through the map's schema. A node then starts without reading the whole map.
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
  return { name, ...definition };
}
