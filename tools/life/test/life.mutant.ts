/** Runs simulated lives with one planted fault, until one fails. `pnpm test:mutants` starts it. */
import { expect, test } from "vitest";
import { simulate } from "./support.js";

const SEEDS = 10;
/** Without a fault, a few seeds are enough. */
const SEEDS_WITHOUT_FAULT = 2;

test("the fault is found", async ({ task }) => {
  const seeds = process.env.FAULT === "none" ? SEEDS_WITHOUT_FAULT : SEEDS;
  const found: string[] = [];
  for (let seed = 1; seed <= seeds && found.length === 0; seed++) {
    const { steps, failure } = await simulate({ seed });
    if (failure !== undefined) found.push(`${failure.promise ?? "the operation"} after ${steps.at(-1)} (seed ${seed})`);
  }
  task.meta.caughtBy = { own: [], public: [], simulation: found };
  if (process.env.FAULT === "none") expect(found).toEqual([]);
});
