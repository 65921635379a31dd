import { cachedDataVersionTag } from "node:v8";
import { expect, test } from "vitest";
import { tuneCollector } from "./tune-collector.js";

test("V8 knows the flag, and the options of the process come first", () => {
  const flagsBefore = cachedDataVersionTag();
  expect(tuneCollector(["--heap-growing-percent=30"])).toBe(false);
  expect(cachedDataVersionTag()).toBe(flagsBefore);
  expect(tuneCollector([])).toBe(true);
  expect(cachedDataVersionTag()).not.toBe(flagsBefore);
});
