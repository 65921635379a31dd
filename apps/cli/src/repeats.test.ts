import { expect, test } from "vitest";
import { Repeats } from "./repeats.js";

test("a failure is news when it changes, after a success, and after an hour", () => {
  const repeats = new Repeats();
  expect([0, 1_000, 3_600_000].map((atMs) => repeats.isNews("full", atMs))).toEqual([true, false, true]);
  expect(repeats.isNews("gone", 3_600_001)).toBe(true);
  repeats.handleSuccess();
  expect(repeats.isNews("gone", 3_600_002)).toBe(true);
});
