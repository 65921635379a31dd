/** Makes 1,000 simulated runs with wrong clocks. No stamp may be ahead of the true time. */
import { expect, it } from "vitest";
import { simulateClocks } from "./clock-runs.js";
import { seeds } from "./support.js";

it.each(seeds(1_000))("no stamp is ahead of the true time among wrong clocks: seed %i", (seed) => {
  const { violation, operations } = simulateClocks(seed);
  expect([violation?.message, operations.ok > 0]).toEqual([undefined, true]);
});
