import { expect, test } from "vitest";
import { seeds } from "../support.js";
import { simulateGathering } from "./simulate-gathering.js";

const SEEDS = seeds(60);

test("each gathered call runs once, and gets its own answer", async () => {
  let shared = 0;
  for (const seed of SEEDS) {
    const { report, answers } = await simulateGathering(seed);
    expect(report.violation, `seed ${seed}`).toBeUndefined();
    shared += answers.length - new Set(answers.map(({ txId }) => txId)).size;
  }
  expect(shared).toBeGreaterThan(20 * SEEDS.length);
});
