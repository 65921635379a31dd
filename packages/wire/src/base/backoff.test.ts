import * as fc from "fast-check";
import { expect, test } from "vitest";
import { backoffMs } from "./backoff.js";

const RANGE = { minMs: 100, maxMs: 5_000 };

test("pauses double from the shortest to the longest", () => {
  const pauses = (random: number) => [0, 1, 2, 3, 4, 5, 6].map((failures) => backoffMs(failures, RANGE, random));
  expect(pauses(0)).toEqual([100, 200, 400, 800, 1_600, 2_500, 2_500]);
  expect(pauses(1)).toEqual([200, 400, 800, 1_600, 3_200, 5_000, 5_000]);
});

test("a pause stays within its range after any number of failures", async () => {
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.integer({ min: 1, max: 5_000 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      (n, minMs, random) => {
        const pauseMs = backoffMs(n, { minMs, maxMs: 5_000 }, random);
        expect(pauseMs).toBeGreaterThanOrEqual(minMs);
        expect(pauseMs).toBeLessThanOrEqual(5_000);
      },
    ),
  );
});
