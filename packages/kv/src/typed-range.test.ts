import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { json, rawBytes, u64, utf8Text } from "./codecs.js";
import { map } from "./map-handle.js";
import { integer, tuple } from "./ordered-codecs.js";
import { Store } from "./store.js";

const BAD_RANGE = expect.objectContaining({ name: "KvError", code: "bad-range" });
const NUMBERS = Array.from({ length: 300 }, (_, index) => index + 1);

function filled(key, keys, indexes?) {
  const handle = map("jobs", { key, value: utf8Text, indexes });
  const jobs = new Store([handle]).begin().map(handle);
  for (const each of keys) jobs.put(each, "job");
  return jobs;
}

const keysOf = (entries) => Array.from(entries, ([key]) => key);

describe.each([
  ["u64", u64],
  ["json", json((value) => value)],
  ["a codec that says nothing", { encode: integer.encode, decode: integer.decode }],
])("the keys of %s", (_, codec) => {
  const ranges = [{ gt: 250 }, { gte: 250 }, { lt: 10 }, { lte: 10 }, { limit: 3 }, { reverse: true }];
  test.each(ranges)("refuse %o, in a map and in an index", (range) => {
    expect(() => keysOf(filled(codec, NUMBERS).entries(range))).toThrow(BAD_RANGE);
    const indexed = filled(integer, NUMBERS, { number: { key: codec, of: (_, key) => key } });
    const asParts = Object.fromEntries(
      Object.entries(range).map(([name, at]) => [name, /^[gl]t/.test(name) ? [at] : at]),
    );
    expect(() => keysOf(indexed.entriesBy("number", asParts))).toThrow(BAD_RANGE);
  });

  test("can all be visited, and an index finds the equal ones", () => {
    expect(keysOf(filled(codec, NUMBERS).entries()).sort((a, b) => a - b)).toEqual(NUMBERS);
    const indexed = filled(integer, NUMBERS, { half: { key: codec, of: (_, key) => (key > 150 ? 256 : 1) } });
    const page = indexed.entriesBy("half", { prefix: [256], gt: [256, 255], limit: 2 });
    expect(keysOf(page).flat()).toEqual([256, 256, 256, 257]);
  });
});

test("a codec of one's own may say that it keeps the order", () => {
  const own = { encode: (key) => integer.encode(key), decode: integer.decode, keepsOrder: true };
  expect(keysOf(filled(own, NUMBERS).entries({ gt: 250 }))).toEqual(NUMBERS.slice(250));
});

test("a range over a tuple is right or refused", async () => {
  const values = [1, 2, 255, 256, 257];
  const keys = values.flatMap((first) => values.map((second) => [first, second]));
  const maps = [u64, integer].flatMap((a) => [u64, integer].map((b) => filled(tuple(a, b), keys)));
  const parts = fc.array(fc.constantFrom(...values), { minLength: 1, maxLength: 2 });
  const fields = { gt: parts, lte: parts, prefix: parts, reverse: fc.boolean(), limit: fc.nat(6) };
  const compare = (key, bound) => bound.map((part, at) => key[at] - part).find(Boolean) ?? 0;
  let answered = 0;
  await fc.assert(
    fc.property(fc.record(fields, { requiredKeys: [] }), (range) => {
      const { gt, lte, prefix = [], reverse, limit } = range;
      const fit = keys.filter(
        (key) => !compare(key, prefix) && (!gt || compare(key, gt) > 0) && (!lte || compare(key, lte) <= 0),
      );
      const expected = (reverse ? fit.toReversed() : fit).slice(0, limit);
      for (const jobs of maps) {
        let found: unknown[];
        try {
          found = keysOf(jobs.entries(range));
        } catch (error) {
          expect([error, jobs === maps.at(-1)]).toEqual([BAD_RANGE, false]);
          continue;
        }
        expect(reverse || limit !== undefined ? found : found.sort(compare)).toEqual(expected);
        if (jobs !== maps.at(-1)) answered += 1;
      }
    }),
    { numRuns: 1_000 },
  );
  expect(answered).toBeGreaterThan(100);
});

test.each([
  [utf8Text, "acme/1", [undefined, ""]],
  [rawBytes, Uint8Array.of(1), [undefined, new Uint8Array(0)]],
  [tuple(utf8Text, integer), ["acme", 1], [undefined, []]],
])("a prefix that is missing by mistake shows no key (%#)", (codec, key, prefixes) => {
  for (const prefix of prefixes) expect(() => keysOf(filled(codec, [key]).entries({ prefix }))).toThrow(BAD_RANGE);
});

test.each([Number.NaN, -1, 1.5, "5"])("the limit %o is refused", (limit) => {
  expect(() => keysOf(filled(integer, [1]).entries({ limit }))).toThrow(BAD_RANGE);
});

test("an unknown field of a range is refused", () => {
  expect(() => keysOf(filled(integer, [1]).entries({ after: 1 }))).toThrow('has no option "after"');
});

test.each([
  [utf8Text, [undefined, null, 17, {}]],
  [rawBytes, [undefined, 3, "text", [1], Uint16Array.of(256)]],
  [tuple(utf8Text, utf8Text), ["ab", ["a", undefined]]],
])("a codec refuses what would come back as something else (%#)", (codec, values) => {
  for (const value of values) expect(() => codec.encode(value)).toThrow(expect.objectContaining({ code: "malformed" }));
});
