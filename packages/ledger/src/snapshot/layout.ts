/**
 * The format of a snapshot, for its writer and reader (docs/spec/ledger.md §10.2):
 *
 *     u8 1 | u64 seqno | 8 reserved | blob leaf of that seqno | blob view history | maps
 *     map:   blob name | u64 seqno of its last change | blob state
 *     state: for each key, blob key | u64 8 + value length | u64 seqno of the write | value
 *     blob:  u64 length | bytes
 *
 * In a state, zeros follow each key and each value up to a multiple of 8 bytes.
 */

export const SNAPSHOT_TYPE = 1;
/** View 0 and the bit that marks a snapshot (docs/spec/ledger.md §2.1). */
export const SNAPSHOT_IV_VIEW = 0x8000_0000;
/** Places in the public domain. The key of a snapshot depends on these two fields. */
export const RESERVED_OFFSET = 1 + 8;
export const LEAF_OFFSET = RESERVED_OFFSET + 8 + 8;
export const LEAF_END = LEAF_OFFSET + 32;
/** Keys and values are padded to a multiple of this. */
const ALIGNMENT = 8;

/** One live key. */
export interface SnapshotEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The seqno of the write. */
  readonly writtenAt: number;
}

/** One map at the snapshot's seqno. */
export interface SnapshotMapState {
  /** Public maps have names that start with `public:`. */
  readonly name: string;
  /** The seqno of the last change or removal in this map. */
  readonly changedAt: number;
  readonly entries: SnapshotEntries;
}

/**
 * Each live key once, in any order. An array has this form. A large state can make each entry when
 * it is asked for, so that a snapshot does not need all of them in memory.
 */
export interface SnapshotEntries {
  readonly length: number;
  /** A number below 2^32 for each entry. */
  keys(): Iterable<number>;
  /** @param place - One of these numbers. Its bytes must not change while the snapshot is made. */
  at(place: number): SnapshotEntry | undefined;
}

export function padded(length: number): number {
  return Math.ceil(length / ALIGNMENT) * ALIGNMENT;
}

/** One map of a decoded snapshot. */
export interface SnapshotMap extends SnapshotMapState {
  /** The live keys in the order of the file. */
  readonly entries: readonly SnapshotEntry[];
}
