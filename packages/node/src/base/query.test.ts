import * as fc from "fast-check";
import { expect, it } from "vitest";
import { z } from "zod";
import { checkedQuery } from "./query.js";
import { hasDotSegment, parseTarget } from "./routing.js";

const text = fc.string({
  unit: fc.oneof(fc.constantFrom(..." +&=%?#/"), fc.string({ unit: "grapheme", maxLength: 1 })),
});
const pairs = fc.array(fc.tuple(fc.oneof(fc.constantFrom("a", "__proto__"), text), text));

it("a query means what it means to URLSearchParams, however it is escaped", async () => {
  await fc.assert(
    fc.property(pairs, (given) => {
      const standard = new URLSearchParams(given);
      const escaped = given.map((pair) => pair.map(encodeURIComponent).join("=")).join("&");
      for (const search of [standard.toString(), escaped]) {
        const { query, lists = {} } = parseTarget(`/a+b?${search}`);
        expect(Object.keys(query).sort()).toEqual([...new Set(standard.keys())].sort());
        for (const [name, value] of Object.entries(query)) {
          expect(Object.hasOwn(lists, name) ? lists[name] : [value]).toEqual(standard.getAll(name));
        }
      }
    }),
    { seed: 1 },
  );
  expect(parseTarget("/a+b?c").path).toBe("/a+b");
});

it("every path that a URL parser would change counts as one with a dot segment", async () => {
  const part = fc.constantFrom("a", ".", "..", "%2e", "%2E.", ".%2e", "...", "%252E", "a\\..", "");
  await fc.assert(
    fc.property(fc.array(part, { minLength: 1 }), (parts) => {
      const path = `/x/${parts.join("/")}`;
      expect(hasDotSegment(path)).toBe(new URL(`https://127.0.0.1${path}`).pathname !== path);
    }),
    { seed: 1 },
  );
});

const Search = z.object({ tag: z.array(z.string().max(3)).optional(), owner: z.string().max(3).optional() });
const checked = (search: string) => {
  const { query, lists } = parseTarget(`/?${search}`);
  return checkedQuery(Search, query, lists);
};

it("a schema gets a list where it wants one, also of one value", () => {
  expect(checked("tag=a&owner=c&tag=b")).toEqual({ tag: ["a", "b"], owner: "c" });
  expect(checked("tag=a&owner=c")).toEqual({ tag: ["a"], owner: "c" });
});

it.each([
  ["owner=a&owner=b", /"owner".*received array/],
  ["tag=a&owner=long", /"owner".*<=3/],
  ["tag=long", /"tag\[0\]".*<=3/],
])("%s is refused for the right reason", (search, why) => expect(() => checked(search)).toThrow(why));
