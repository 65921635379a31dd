/** Which entries of a map a loop visits, and in which direction. */
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { KvError } from "./errors.js";
import { compareKeys } from "./key-id.js";
import { KEY_BYTES_MAX } from "./limits.js";

/**
 * Part of a map. Each field is optional, and an entry must fit all of them. All fields but `prefix`
 * need a codec that keeps the order of the keys.
 * @example
 * { prefix: "ship-" }         // all keys that begin so
 * { gt: lastKey, limit: 50 }  // the next page
 * { lt: 10, reverse: true }   // 9, 8, 7, …
 * { gt: [2024], lte: [2026] } // tuples: all keys of 2025 and 2026, whatever their other parts are
 */
export interface Range<K> {
  readonly gt?: Bound<K>;
  readonly gte?: Bound<K>;
  readonly lt?: Bound<K>;
  readonly lte?: Bound<K>;
  /**
   * How the keys begin: the first characters, the first bytes, or the first parts of a tuple. An
   * empty or undefined one is refused.
   */
  readonly prefix?: KeyPrefix<K>;
  /** Begins with the greatest key. */
  readonly reverse?: boolean;
  /** The most entries. Default: all. */
  readonly limit?: number;
}

export const RANGE_OPTIONS: Known<Range<unknown>> = {
  ...{ gt: ANY, gte: ANY, lt: ANY, lte: ANY },
  ...{ prefix: ANY, reverse: FLAG, limit: ANY },
};

/** A key, or the first parts of a tuple. Then the other parts do not count. */
export type Bound<K> = K | (K extends readonly unknown[] ? FirstParts<K> : never);

/** What can be the beginning of a key. Numbers have none. */
export type KeyPrefix<K> = K extends string
  ? string
  : K extends Uint8Array
    ? Uint8Array
    : K extends readonly unknown[]
      ? FirstParts<K>
      : never;

type FirstParts<T extends readonly unknown[]> = T extends readonly [infer First, ...infer Rest]
  ? readonly [] | readonly [First, ...FirstParts<Rest>]
  : readonly [];

/** The same as a range, with one form for each side. Both keys have at most one byte too many. */
export interface Bounds {
  readonly from: Uint8Array;
  /** Exclusive. Undefined for no bound. */
  readonly before: Uint8Array | undefined;
}

/** @throws {KvError} `bad-range`. */
export function boundsOf(range: Range<Uint8Array>): Bounds {
  checkOptions("a range", range, RANGE_OPTIONS);
  const { gt, gte, lt, lte, prefix, limit = Number.POSITIVE_INFINITY } = range;
  if (limit !== Number.POSITIVE_INFINITY && !(Number.isInteger(limit) && limit >= 0))
    throw new KvError("bad-range", "the limit of a range must be a whole number that is not negative");
  const from = [gte, prefix, gt && next(gt)].filter((key) => key !== undefined);
  const before = [lt, lte && next(lte), prefix && afterPrefix(prefix)].filter((key) => key !== undefined);
  return {
    from: shortened(from.sort(compareKeys).at(-1) ?? new Uint8Array(0)),
    before: before.sort(compareKeys).map(shortened)[0],
  };
}

/** No key is longer than `KEY_BYTES_MAX`, so what comes after one more byte makes no difference. */
function shortened(bound: Uint8Array): Uint8Array {
  return bound.subarray(0, KEY_BYTES_MAX + 1);
}

/** The first key after this one. */
export function next(key: Uint8Array): Uint8Array {
  const result = new Uint8Array(key.length + 1);
  result.set(key);
  return result;
}

/** No key that begins so comes after this one. */
export function lastWith(prefix: Uint8Array): Uint8Array {
  const result = new Uint8Array(KEY_BYTES_MAX + 1).fill(255);
  result.set(prefix.subarray(0, result.length));
  return result;
}

/** The first key after all those with this prefix. There is none if each byte is 255. */
function afterPrefix(prefix: Uint8Array): Uint8Array | undefined {
  const last = prefix.findLastIndex((byte) => byte < 255);
  if (last < 0) return undefined;
  const result = new Uint8Array(prefix.subarray(0, last + 1));
  result[last] = (result[last] ?? 0) + 1;
  return result;
}
