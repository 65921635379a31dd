import { expect, test } from "vitest";
import { simulateGathering } from "./simulate-gathering.js";

const SEEDS = process.env.SEALANE_LONG ? 60 : 4;

test("each gathered call runs once, and gets its own answer", { timeout: 600_000 }, async () => {
  let shared = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { report, answers } = await simulateGathering(seed);
    expect(report.violation, `seed ${seed}`).toBeUndefined();
    shared += answers.length - new Set(answers.map(({ txId }) => txId)).size;
  }
  expect(shared).toBeGreaterThan(20 * SEEDS);
});
