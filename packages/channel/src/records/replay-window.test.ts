import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ReplayWindow } from "./replay-window.js";

/** The same rule, with a set that keeps every counter. */
function reference(records: number): (counter: number) => boolean {
  const added = new Set([0]);
  let newest = 0;
  return (counter) => {
    if (added.has(counter) || counter <= newest - records) return false;
    added.add(counter);
    newest = Math.max(newest, counter);
    return true;
  };
}

const accept =
  (window: ReplayWindow) =>
  (counter: number): boolean => {
    if (window.refuses(counter)) return false;
    window.add(counter);
    return true;
  };

it("accepts the same counters as a set without a limit, with duplicates, gaps and jumps", async () => {
  const step = fc.oneof(fc.integer({ min: -80, max: 40 }), fc.integer({ min: -700, max: 700 }));
  await fc.assert(
    fc.property(fc.constantFrom(1, 32, 64, 512), fc.array(step, { maxLength: 200 }), (records, steps) => {
      const window = new ReplayWindow(records);
      const fast = accept(window);
      const slow = reference(records);
      for (const change of steps) {
        const counter = Math.max(0, window.newest + change);
        expect([counter, fast(counter)]).toEqual([counter, slow(counter)]);
      }
    }),
    // Few random runs jump by a whole window and then look back.
    { numRuns: 200, examples: [[64, [329, -41]]] },
  );
});

it("covers exactly the given number of counters", () => {
  const take = accept(new ReplayWindow(64));
  expect([100, 37, 36, 37, 100].map(take)).toEqual([true, true, false, false, false]);
});

it("with a window of 1, needs a higher counter each time", () => {
  const take = accept(new ReplayWindow(1));
  expect([0, 1, 1, 3, 2, 3, 4].map(take)).toEqual([false, true, false, true, false, false, true]);
});
