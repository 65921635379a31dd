/**
 * The limits of the store. Except for `MAP_KEYS_MAX`, they apply to transactions of this node and
 * to write sets of other nodes, so no replica refuses what another one has accepted.
 */

/** Length of a map name. */
export const MAP_NAME_CHARS_MAX = 256;

/** Length of a key. Two of the longest must fit into a page of the tree. */
export const KEY_BYTES_MAX = 1024;

/** Length of a value. */
export const VALUE_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Length of the changes of one transaction in the ledger. An entry there also has a head and a
 * stamp. It must fit into a frame of 64 MiB.
 */
export const TRANSACTION_BYTES_MAX = 32 * 1024 * 1024 - 1024;

/** Changes of one transaction. The limits of the ledger follow from this. */
export const TRANSACTION_CHANGES_MAX = 262_144;

/** Maps that one transaction changes. The limits of the ledger follow from this. */
export const TRANSACTION_MAPS_MAX = 1_024;

/** Keys in one map. A snapshot cannot hold more. Only transactions of this node are checked. */
export const MAP_KEYS_MAX: number = 2 ** 31;

/**
 * How deep arrays and objects may nest in a JSON value. Deeper ones could overflow the stack.
 */
export const JSON_DEPTH_MAX = 100;

/** How much a map adds to the length of a transaction, besides its name and its changes. */
export const MAP_OVERHEAD_BYTES = 5 * 8;

/** The length field before a key or a value. */
export const BLOB_OVERHEAD_BYTES = 8;

if (
  VALUE_BYTES_MAX + KEY_BYTES_MAX + MAP_NAME_CHARS_MAX + MAP_OVERHEAD_BYTES + 2 * BLOB_OVERHEAD_BYTES >
  TRANSACTION_BYTES_MAX
) {
  throw new Error("the largest value must fit a transaction");
}
