/** Whole runs with all faults and all checks. The deep run has many more. */
import { defineApp, everyone, write } from "@sealane/node/core";
import { expect, it } from "vitest";
import { findFailure } from "../../src/simulation/find-failure.js";
import { registersSubject } from "../../src/simulation/registers-subject.js";
import { simulate } from "../../src/simulation/simulate.js";
import { seeds } from "../support.js";

const SETTINGS = { subject: registersSubject(), durationMs: 10_000 };

it("the service survives all kinds of faults", () => {
  const kinds = seeds(12).flatMap((seed) => {
    const report = simulate({ ...SETTINGS, seed, nodes: seed % 2 === 0 ? 3 : 5 });
    expect(report.violation, `seed ${seed}`).toBeUndefined();
    expect(report.operations.ok, `seed ${seed}`).toBeGreaterThan(50);
    expect(report.checks, `seed ${seed}`).toBeGreaterThan(100);
    return [...report.reached.keys()];
  });
  // One run may draw few faults by chance, so they are counted over all runs.
  expect(kinds.length).toBeGreaterThan(4 * 12);
  expect(new Set(kinds).size).toBeGreaterThan(25);
});

it.each(seeds(6))("no operation is lost or done twice when sessions break: seed %i", (seed) => {
  const policy = { thinkMs: [0, 50], inDoubt: "repeat-by-id" } as const;
  const report = simulate({ ...SETTINGS, seed, sessions: true, clients: 8, policy, intensity: 3 });
  expect(report.violation).toBeUndefined();
  expect(report.operations.ok).toBeGreaterThan(200);
});

it("a write does not count as lost because a spare does not have it yet", () => {
  // The first node is replaced, and returns as a spare.
  const plan = [{ atMs: 0, fault: { kind: "partition", side: [0], forMs: 8_000 } }] as const;
  expect(simulate({ ...SETTINGS, seed: 1, spares: 1, replaceAfterMs: 1_500, plan }).violation).toBeUndefined();
});

it("an application that throws fails the simulation, even if its clients take that for a refusal", () => {
  const handler = () => {
    throw new TypeError("a typo");
  };
  const app = defineApp({ name: "broken", endpoints: { "PUT /x": write({ allow: everyone, handler }) } });
  const workload = () => ({
    next: () => "x",
    *run() {
      yield { method: "PUT" as const, path: "/x" };
    },
  });
  const failure = findFailure({ app, workload, seeds: 1, durationMs: 1_000, shrinkRunsMax: 0 });
  expect(failure?.message).toContain("PUT /x failed. TypeError: a typo");
});
