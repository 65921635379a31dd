/** `surface.long.test.ts` checks the names in each rank, because that needs the compiler. */
import { expect, test } from "vitest";
import { entryPoints } from "../src/checkout.js";
import { RANKS } from "../src/ranks.js";
import { REPOSITORY } from "../src/release.js";

test("each entry point has one rank, and each rank belongs to an entry point", () => {
  expect(Object.keys(RANKS)).toEqual(["core", "building block", "internal"]);
  const names = entryPoints(REPOSITORY).map(({ name }) => name);
  expect(Object.values(RANKS).flat().sort(), "Fix tools/releases/ranks.json").toEqual(names.sort());
});

test("the core has at most twelve entry points", () => {
  expect(RANKS.core.length).toBeLessThanOrEqual(12);
});
