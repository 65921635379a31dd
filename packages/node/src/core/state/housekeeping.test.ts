import { expect, test } from "vitest";
import { Housekeeping } from "./housekeeping.js";

/**
 * Runs a snapshot beside writes that come every 2 ms.
 * @param delayOf - How long a write takes to the disk, if the snapshot has this share of the time.
 * @returns the mean share of the snapshot, and the share of writes that took over 20 ms too long.
 */
function run(delayOf, forMs = 60_000, housekeeping = new Housekeeping(), fromMs = 0) {
  let [restMs, workedMs, lateWrites] = [20, 0, 0];
  for (let nowMs = fromMs, dueMs = fromMs; nowMs < fromMs + forMs; nowMs++) {
    const delayMs = delayOf(1 / Math.max(1, restMs), nowMs);
    if (nowMs % 2 === 0 && delayMs !== undefined) housekeeping.handleStored(delayMs, nowMs);
    if (delayMs > delayOf(0, 0) + 20) lateWrites += 1;
    if (nowMs < dueMs) continue;
    restMs = housekeeping.restMs("snapshot", 1, nowMs);
    dueMs = nowMs + restMs;
    workedMs += 1;
  }
  return { share: workedMs / forMs, late: lateWrites / forMs };
}

test("a job takes all the time of an idle node, also soon after a crowd", () => {
  const housekeeping = new Housekeeping();
  run((_, nowMs) => nowMs % 500, 5_000, housekeeping);
  expect(run(() => undefined, 60_000, housekeeping, 5_000).share).toBeGreaterThan(0.99);
});

test.each([0, 80, -3_600_000])("it takes what the writes can spare, with a line or a clock %i ms away", (awayMs) => {
  expect(run(() => awayMs + 3).share).toBeGreaterThan(0.3);
  const { share, late } = run((taken, nowMs) => awayMs + 3 + (nowMs > 0 && taken > 0.17 ? 50 : 0));
  expect(share).toSatisfy((found) => found > 0.08 && found < 0.17);
  expect(late).toBeLessThan(0.15);
});

test("it keeps a thirtieth of the time under any load", () => {
  expect(run((_, nowMs) => 100 * (nowMs % 50)).share).toBeCloseTo(1 / 30, 2);
});

test("a line that has become slower soon counts as usual", () => {
  const housekeeping = new Housekeeping();
  expect(run((_, nowMs) => (nowMs < 1_000 ? 3 : 80), 120_000, housekeeping).share).toBeLessThan(0.06);
  expect(run(() => 80, 30_000, housekeeping, 120_000).share).toBeGreaterThan(0.3);
});

test("a job that begins under load begins slowly, and the scrub rests even without load", () => {
  const housekeeping = new Housekeeping();
  expect([housekeeping.restMs("fetch", 100, 0), housekeeping.restMs("scrub", 1, 0)]).toEqual([0, 30]);
  for (let nowMs = 0; nowMs <= 1_000; nowMs += 10) housekeeping.handleWait(0, nowMs);
  expect([housekeeping.restMs("fetch", 100, 1_000), housekeeping.restMs("scrub", 1, 1_000)]).toEqual([900, 90]);
});
