import { expect, test } from "vitest";
import { progressOf } from "./progress.js";

function percentsOf(forMs) {
  const percents = [];
  let nowMs = 0;
  const dataDir = { observer: ({ percent }) => percents.push(percent), environment: { clock: { nowMs: () => nowMs } } };
  const progress = progressOf(dataDir, { why: "it is missing" });
  for (let step = 0; step < 1_000; step++) {
    nowMs = (forMs * step) / 1_000;
    progress(step / 1_000);
  }
  return percents;
}

test("short work says nothing, and long work fills no log", () => {
  expect(percentsOf(1_900)).toEqual([]);
  expect(percentsOf(8_000)).toEqual([25, 50, 75]);
  expect(percentsOf(3_600_000)).toEqual([10, 20, 30, 40, 50, 60, 70, 80, 90]);
});
