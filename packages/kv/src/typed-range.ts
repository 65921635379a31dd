/** Turns a range of typed keys into a range of bytes, if both have the same entries. */
import { equalBytes } from "@sealane/wire";
import { checkOptions } from "@sealane/wire/internal";
import type { Codec } from "./codecs.js";
import { KvError } from "./errors.js";
import { codecsInTuple } from "./ordered-codecs.js";
import { type Bound, type KeyPrefix, lastWith, RANGE_OPTIONS, type Range } from "./range.js";

/**
 * @param subject - Whose keys these are, such as `map jobs`.
 * @throws {KvError} `bad-range`; `malformed` if the codec refuses a bound.
 */
export function encodeRange<K>(subject: string, codec: Codec<K>, range: Range<K>): Range<Uint8Array> {
  checkOptions("a range", range, RANGE_OPTIONS);
  const { gt, gte, lt, lte, prefix, ...rest } = range;
  const begin = "prefix" in range ? encodePrefix(subject, codec, prefix) : undefined;
  const bytes = {
    ...rest,
    ...(gt === undefined ? {} : { gt: encodeBound<K>(codec, gt, "end") }),
    ...(gte === undefined ? {} : { gte: encodeBound<K>(codec, gte, "begin") }),
    ...(lt === undefined ? {} : { lt: encodeBound<K>(codec, lt, "begin") }),
    ...(lte === undefined ? {} : { lte: encodeBound<K>(codec, lte, "end") }),
    ...(begin === undefined ? {} : { prefix: begin }),
  };
  if (codec.keepsOrder || comparedBy(codec, range, bytes).every(({ keepsOrder }) => keepsOrder)) return bytes;
  const what = `the keys of ${subject} are not stored in their order, so gt, gte, lt, lte, reverse and limit cannot work`;
  const how = "Use the codec integer or utf8Text, with a migration for stored keys, or visit all entries";
  throw new KvError("bad-range", `${what}. ${how}. If a codec of your own keeps the order, give it keepsOrder: true`);
}

/** The codecs whose order decides which entries a range has, and which of them come first. */
function comparedBy<K>(codec: Codec<K>, range: Range<K>, bytes: Range<Uint8Array>): readonly Codec<unknown>[] {
  const isRanked = range.reverse === true || Number.isFinite(range.limit);
  const sides = (["gt", "gte", "lt", "lte"] as const).filter((side) => range[side] !== undefined);
  const parts = codecsInTuple(codec);
  if (parts === undefined) return isRanked || sides.length > 0 ? [codec] : [];
  // The parts that a prefix names are equal in all keys, so their order does not count.
  const { prefix = new Uint8Array(0) } = bytes;
  const isShared = sides.every((side) => equalBytes(prefix, bytes[side]?.subarray(0, prefix.length) ?? prefix));
  const count = (key: unknown): number => (Array.isArray(key) ? key.length : 0);
  const end = isRanked ? parts.length : Math.max(0, ...sides.map((side) => count(range[side])));
  return parts.slice(isShared ? count(range.prefix) : 0, end);
}

/** @param side - Where the bound is, if the first parts of a tuple stand for all keys with them. */
function encodeBound<K>(codec: Codec<K>, bound: Bound<K>, side: "begin" | "end"): Uint8Array {
  if (!Array.isArray(bound) || codec.encodePrefix === undefined) return codec.encode(bound as K); // complete
  const begin = codec.encodePrefix(bound as KeyPrefix<K>);
  return side === "begin" ? begin : lastWith(begin);
}

/** A prefix often stands for a tenant. One that is missing by mistake must not show all tenants. */
function encodePrefix<K>(subject: string, codec: Codec<K>, prefix: KeyPrefix<K> | undefined): Uint8Array {
  if (codec.encodePrefix === undefined)
    throw new KvError("bad-range", `the keys of ${subject} have no prefixes: use gte and lt`);
  const bytes = prefix === undefined ? undefined : codec.encodePrefix(prefix);
  if (bytes !== undefined && bytes.length > 0) return bytes;
  throw new KvError("bad-range", `the prefix for ${subject} is empty or undefined. To get all keys, leave it out`);
}
