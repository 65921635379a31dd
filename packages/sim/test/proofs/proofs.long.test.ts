/** Proofs stay true across elections, snapshots, upgrades, new keys and recoveries. */
import { expect, it } from "vitest";
import { seeds } from "../support.js";
import { simulateProofs } from "./simulate-proofs.js";

const ANSWERS = ["proof", "current proof", "confirmed proof", "older", "export", "long export", "history", "value"];
const EVENTS = ["election", "snapshot", "rotate-ledger-secret", "rotate-service-key", "recovery"];

it("every proof verifies with the newest certificate, and is true", async () => {
  const missing = new Set([...ANSWERS, ...EVENTS]);
  // Chance may leave one of them out of six runs. Then more runs follow.
  for (const [index, seed] of seeds(40).entries()) {
    if (index >= 6 && missing.size === 0) break;
    const { violation, seen } = await simulateProofs(seed);
    expect({ seed, violation }).toEqual({ seed, violation: undefined });
    for (const what of Object.keys(seen)) missing.delete(what);
  }
  expect([...missing]).toEqual([]);
});
