/**
 * Runs the real client against simulated clusters with one planted fault, until a run fails.
 * Without a fault, none may fail.
 */
import { expect, test } from "vitest";
import { simulateAppends } from "../real-client/simulate-appends.js";
import { simulateClients, simulateCutOffPrimary, simulateRollBacks } from "../real-client/simulate-clients.js";
import { simulateGathering } from "../real-client/simulate-gathering.js";
import { simulateOrder } from "../real-client/simulate-order.js";

const SEEDS = 200;
/** Without a fault, a few seeds are enough. */
const SEEDS_WITHOUT_FAULT = 6;

test("the fault is found", async ({ task }) => {
  const seeds = process.env.FAULT === "none" ? SEEDS_WITHOUT_FAULT : SEEDS;
  const found: string[] = [];
  for (const [faults, simulate, calls] of [
    [/gathered/, simulateGathering, "gathered calls"],
    [/no turns|no fence/, simulateOrder, "calls that nobody awaits"],
    [/append/, simulateAppends, "appends that nobody awaits"],
  ]) {
    for (let seed = 1; seed <= 20 && found.length === 0 && faults.test(process.env.FAULT ?? ""); seed++) {
      const violation = await simulate(seed).then(
        ({ report }) => report.violation,
        (error) => error,
      );
      if (violation !== undefined) found.push(`${violation.code ?? violation.name} (seed ${seed} with ${calls})`);
    }
  }
  for (const [faults, simulate, what] of [
    [/^none$|refusal at once/, simulateCutOffPrimary, "a primary that is cut off"],
    [/^none$|after a roll-back/, simulateRollBacks, "many roll-backs"],
  ]) {
    for (let seed = 1; seed <= seeds && found.length === 0 && faults.test(process.env.FAULT ?? ""); seed++) {
      const { violation } = await simulate(seed);
      if (violation !== undefined) found.push(`${violation.code} (seed ${seed} with ${what})`);
    }
  }
  for (let seed = 1; seed <= seeds && found.length === 0; seed++) {
    const { violation } = await simulateClients(seed);
    if (violation !== undefined) found.push(`${violation.code} (seed ${seed})`);
  }
  task.meta.caughtBy = { own: [], public: [], simulation: found };
  if (process.env.FAULT === "none") expect(found).toEqual([]);
});
