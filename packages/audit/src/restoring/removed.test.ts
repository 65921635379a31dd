import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { DecisionsAndRemoved } from "./removed.js";

test("a row stays only if each removal has kept it, and no removal stays in memory", () => {
  const decisions = new DecisionsAndRemoved(7);
  const at = "2026-01-01T00:00:00Z";
  for (const batch of [
    [1],
    [{ number: 20, at, what: "expire", events: [[3, 5]], kept: [[4, 5]] }],
    [
      { number: 21, at, what: "hold", hold: "case" },
      { number: 22, at, what: "erase", events: [[3, 4]], kept: [[3, 3]] },
      { number: 23, at, what: "erase", events: [[7, 2 ** 50]] },
    ],
  ])
    decisions.add(utf8(JSON.stringify(batch)), 0);
  const numbers = [1, 2, 3, 4, 5, 6, 7];
  expect(numbers.filter((number) => decisions.removed.has(number))).toEqual([1, 3, 4, 5, 7]);
  expect(numbers.filter((number) => decisions.rowless.has(number))).toEqual([1, 3, 4, 7]);
  expect([decisions.all.length, [...decisions.facts.keys()], decisions.recorded]).toEqual([1, [21], 23]);
});
