/** Reads by lease are linearizable while clocks drift no more than the nodes allow for. */
import { describe, expect, it } from "vitest";
import { ALLOWED, bridged, cutOff, late, runWithLeases, SURVIVABLE } from "./lease-runs.js";
import { seeds } from "./support.js";

describe("reads by lease", () => {
  it("can be stale when a primary's clock is much too slow, and the checks notice it", () => {
    const { violation } = runWithLeases({ seed: 1, plan: cutOff(0.25, 1), durationMs: 2_400 });
    expect(["not-linearizable", "tx-id-went-back"]).toContain(violation?.code);
  });

  it.each(seeds(4))("are linearizable with the allowed clock drift: seed %i", (seed) => {
    const voting = { preVote: seed % 2 === 0, leaderStickiness: seed % 3 === 0, readLease: { clockDriftMax: ALLOWED } };
    const report = runWithLeases({ seed, kinds: SURVIVABLE, intensity: 10, clockDriftMax: ALLOWED, voting });
    expect(report.violation).toBeUndefined();
    expect(report.operations.ok).toBeGreaterThan(100);
    // In the first plan, the slowest allowed primary is disconnected from the fastest allowed
    // nodes.
    for (const plan of [cutOff(1 - ALLOWED, 1 + ALLOWED), bridged(), bridged(40), late()]) {
      expect(runWithLeases({ seed, plan, voting }).violation).toBeUndefined();
    }
  });
});
