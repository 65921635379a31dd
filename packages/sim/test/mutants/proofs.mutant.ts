/** Collects proofs from simulated clusters with one planted fault, until a run fails. */
import { expect, test } from "vitest";
import { simulateProofs } from "../proofs/simulate-proofs.js";

const SEEDS = 30;
/** Without a fault, a few seeds are enough. */
const SEEDS_WITHOUT_FAULT = 6;

test("the fault is found", async ({ task }) => {
  const seeds = process.env.FAULT === "none" ? SEEDS_WITHOUT_FAULT : SEEDS;
  const found: string[] = [];
  for (let seed = 1; seed <= seeds && found.length === 0; seed++) {
    const { violation } = await simulateProofs(seed);
    if (violation !== undefined) found.push(`${violation.split(":")[0]} (seed ${seed})`);
  }
  task.meta.caughtBy = { own: [], public: [], simulation: found };
  if (process.env.FAULT === "none") expect(found).toEqual([]);
});
