/** Simulates 60 nodes that lack up to 150 MiB, on slow lines and under load. */
import { test } from "vitest";
import { SeededRandom } from "../src/random.js";
import { catchUp, WAY_NAMES } from "./catch-up-runs.js";
import { seeds } from "./support.js";

test.each(seeds(60))("a late node catches up on the line of seed %i", (seed) => {
  const random = new SeededRandom(seed);
  const valueBytes = random.pick([2_000, 10_000, 100_000, 900_000]);
  catchUp(WAY_NAMES[seed % WAY_NAMES.length], {
    seed,
    valueBytes,
    // The primary forgets the sizes of entries after 64 to 128 MiB.
    missedMiB: random.pick(valueBytes < 100_000 ? [10, 30] : [30, 150]),
    bytesPerMs: random.pick([3_000, 10_000, 50_000]),
    delayMs: random.pick([1, 10, 40]),
    load: random.pick([0, 0.2, 0.5]),
    mishaps: random.pick([0, 0, 1, 3]),
    snapshotEvery: random.pick([0, 50]) || undefined,
  });
});
