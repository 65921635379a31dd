/**
 * Runs simulated clusters with one planted fault until one fails. Without a fault, none may fail.
 */
import { expect, test } from "vitest";
import type { FaultKind } from "../../src/faults/fault.js";
import { registersSubject } from "../../src/simulation/registers-subject.js";
import { simulate } from "../../src/simulation/simulate.js";
import { simulateClocks } from "../clock-runs.js";
import { simulateDuels } from "./vote-duels.js";

const SEEDS = 30;
/** Without a fault, a few seeds are enough. */
const SEEDS_WITHOUT_FAULT = 6;
const ROUGH: readonly FaultKind[] = [
  "kill",
  "restart",
  "partition",
  "one-way-partition",
  "flapping",
  "pause",
  "loss",
  "slow-disk",
  "bridge-partition",
  "power-cut",
];
/** Power failures during elections and commits, when a node must not forget anything. */
const POWER: readonly FaultKind[] = ["kill", "slow-disk", "bridge-partition", "power-cut"];
/** Seed 0 uses only the attack with a stolen key. */
const THEFT: readonly FaultKind[] = ["stolen-key-views"];
/** Some faults show only in a situation that mixed runs seldom reach. */
const AIMED = [
  { faults: /^none$|clock/, run: simulateClocks, what: "wrong clocks" },
  { faults: /^none$|forget the vote/, run: simulateDuels, what: "duels for a vote" },
];

test("the fault is found", ({ task }) => {
  const seeds = process.env.FAULT === "none" ? SEEDS_WITHOUT_FAULT : SEEDS;
  const found: string[] = [];
  for (const { faults, run, what } of AIMED) {
    if (!faults.test(process.env.FAULT ?? "")) continue;
    for (let seed = 1; seed <= seeds && found.length === 0; seed++) {
      const { violation } = run(seed);
      if (violation !== undefined) found.push(`${violation.code} (seed ${seed} with ${what})`);
    }
  }
  for (let seed = 0; seed <= seeds && found.length === 0; seed++) {
    const nodes = seed > 0 && seed % 4 === 0 ? 5 : 3;
    const faults = faultsOf(seed);
    const subject = registersSubject({ keys: 2 });
    const { violation } = simulate({ seed, nodes, subject, durationMs: 30_000, ...faults });
    if (violation === undefined) continue;
    const what = violation.code === "invariant" ? (violation.message.split(":")[0] ?? "") : violation.code;
    found.push(`${what} (seed ${seed})`);
  }
  task.meta.caughtBy = { own: [], public: [], simulation: found };
  if (process.env.FAULT === "none") expect(found).toEqual([]);
});

function faultsOf(seed: number) {
  if (seed === 0) return { kinds: THEFT, intensity: 2 };
  const hasPowerCuts = seed % 2 === 1;
  const policy = { inDoubt: seed % 4 === 2 ? "repeat-by-id" : "give-up" } as const;
  return hasPowerCuts
    ? { kinds: POWER, intensity: 16, voting: { preVote: seed % 4 === 1 } }
    : { kinds: ROUGH, intensity: 12, policy, voting: { preVote: seed % 8 < 4 } };
}
