/**
 * The changes of one transaction (docs/spec/ledger.md §3.2). The key-value store makes them, the
 * ledger stores them, and each replica applies them to its own store.
 */

/**
 * The changes of one map. `writes` and `removes` are in ascending order of key bytes. No key
 * appears twice.
 */
export interface MapWrites {
  /**
   * The name of a public map starts with `public:`. All other maps are private, and are encrypted.
   */
  readonly name: string;
  readonly writes: readonly (readonly [key: Uint8Array, value: Uint8Array])[];
  readonly removes: readonly Uint8Array[];
}

/** The changed maps, in ascending order of their names. */
export type WriteSet = readonly MapWrites[];

export const PUBLIC_PREFIX = "public:";
