/** The error of this package. */
import { CodedError } from "@sealane/wire";

/**
 * - `bad-seqno`: `apply` did not get the next seqno, the seqnos of a snapshot contradict each
 *   other, or the store was not empty before the snapshot.
 * - `bad-write-set`: maps or keys are not in ascending order, a key appears twice, or a map has no
 *   change.
 * - `out-of-range`: `rollback` or `compact` got a seqno after the last one, or `rollback` got one
 *   before the last committed one.
 * - `bad-map-name`, `key-too-large`, `value-too-large`, `transaction-too-large`: a limit of
 *   `limits.ts` was exceeded.
 * - `map-full`: a transaction would add keys to a map that has no room for them (`MAP_KEYS_MAX`).
 * - `bad-range`: a range has an empty prefix or an invalid limit, or it needs an order that the
 *   codec of the keys does not keep.
 * - `no-index`: the store does not keep this index, because it was made without the map.
 * - `stale-transaction`: the store has changed since `begin`. Begin again, and repeat the whole
 *   transaction.
 * - `malformed`: a codec could not read stored bytes, or got a value that it cannot write. Or an
 *   index cannot take a stored entry, so nobody can search by it.
 */
export type KvErrorCode =
  | "bad-seqno"
  | "bad-write-set"
  | "out-of-range"
  | "bad-map-name"
  | "key-too-large"
  | "value-too-large"
  | "transaction-too-large"
  | "map-full"
  | "bad-range"
  | "no-index"
  | "stale-transaction"
  | "malformed";

/** The store refused an operation, and has not changed. The message never contains a value. */
export class KvError extends CodedError<KvErrorCode> {
  override readonly name = "KvError";
}

/** Fails only because of a bug in this package. */
export function assert(condition: boolean, why: string): asserts condition {
  if (!condition) throw new Error(`kv: this must hold, but does not: ${why}`);
}
