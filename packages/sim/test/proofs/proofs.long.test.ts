/** Proofs stay true across elections, snapshots, upgrades, new keys and recoveries. */
import { expect, it } from "vitest";
import { seeds } from "../support.js";
import { simulateProofs } from "./simulate-proofs.js";

it("every proof verifies with the newest certificate, and is true", async () => {
  const happened = new Set<string>();
  for (const seed of seeds(6)) {
    const { violation, seen } = await simulateProofs(seed);
    expect({ seed, violation }).toEqual({ seed, violation: undefined });
    for (const what of Object.keys(seen)) happened.add(what);
  }
  const answers = ["proof", "current proof", "confirmed proof", "older", "export", "long export", "history", "value"];
  const events = ["election", "snapshot", "rotate-ledger-secret", "rotate-service-key", "recovery"];
  expect([...happened]).toEqual(expect.arrayContaining([...answers, ...events]));
}, 600_000);
