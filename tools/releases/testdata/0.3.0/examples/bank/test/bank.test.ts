/** Tests both banks with the same faults. Clients repeat a transfer when they get no answer. */
import { findFailure } from "@sealane/sim";
import { simulationTest } from "@sealane/sim/vitest";
import { expect, test } from "vitest";
import { bankApp, forgetfulBankApp } from "../src/bank.js";
import { expectations } from "./transfers.js";

const faults = {
  durationMs: 6_000,
  kinds: ["kill", "partition", "pause"],
  policy: { inDoubt: "repeat", requestTimeoutMs: 800, thinkMs: [50, 400] },
} as const;

simulationTest("every transfer counts once, whatever fails", { app: bankApp, ...expectations, ...faults, seeds: 2 });

test("the simulation finds that the forgetful bank executes a transfer twice", () => {
  const failure = findFailure({ app: forgetfulBankApp, ...expectations, ...faults, shrinkRunsMax: 2 });
  expect(failure?.report.violation).toMatchObject({ code: "application" });
  expect(failure?.message).toMatch(/(ada|grace|edsger|barbara) has \d+, but should have/);
  // without a fault, no client repeats a transfer
  expect(failure?.report.plan.length).toBeGreaterThan(0);

  const again = findFailure({ app: forgetfulBankApp, ...expectations, ...faults }, failure?.saved);
  expect(again?.report.traceHash).toBe(failure?.report.traceHash);
  expect(findFailure({ app: bankApp, ...expectations, ...faults }, failure?.saved)).toBeUndefined();
});
