import { expect, test } from "vitest";
import { damageText, failingDiskText } from "./repair-text.js";

const WHOLE = { first: 1, firstOnDisk: 1 };
const DAY_MS = 86_400_000;
const range = (first: number, last = first) => ({ first, last });

test.each([
  [[range(5, 9), range(12)], /lacks the entries 5 to 9, 12\. It repairs itself.*Start the other nodes, or give/],
  [[range(5)], /lacks entry 5\./],
  [[], /lacks no entries\./],
  [undefined, /Upgrade it$/],
])("a damaged node that lacks %j says so, and what to do", (missing, text) => {
  expect(damageText({ ...WHOLE, damaged: true, missing }, false)).toMatch(text);
});

test("a whole node gets no advice, and a node that is alone needs a backup", () => {
  expect(damageText({ ...WHOLE, missing: [] }, false)).toBeUndefined();
  expect(damageText({ ...WHOLE, damaged: true, missing: [] }, true)).toMatch(/copy\. Give it a backup/);
});

test.each([
  [[], undefined],
  [[7, 1, 0], undefined],
  [[7, 6.9, 1, 0], "has needed 3 repairs in the last 7 days. Replace its disk"],
  [Array(8).fill(0), "has needed at least 8 repairs in the last 7 days. Replace its disk"],
])("a disk fails with three repairs in seven days: %j days ago", (days, text) => {
  const repairs = days.map((ago) => ({ what: "state.json", atMs: (10 - ago) * DAY_MS }));
  expect(failingDiskText({ ...WHOLE, repairs }, 10 * DAY_MS)).toBe(text);
});
