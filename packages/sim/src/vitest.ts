/**
 * Entry point `@sealane/sim/vitest`: tests your application on a simulated service, as a vitest
 * test.
 */
import { readFileSync } from "node:fs";
import process from "node:process";
import { safeLines } from "@sealane/wire";
import { ANY, checkOptions, userShell } from "@sealane/wire/internal";
import { test } from "vitest";
import { saveFailure } from "./files.js";
import { type FailureSearch, findFailure, OF_SEARCH } from "./simulation/find-failure.js";

export type {
  FailureSearch,
  /** @deprecated Use `FailureSearch`. */
  FailureSearch as KitOptions,
} from "./simulation/find-failure.js";

export interface SimulationTestOptions<Input, Output, State = unknown> extends FailureSearch<Input, Output, State> {
  /** The real time that the whole test may take. Default 600,000. */
  readonly timeoutMs?: number;
}

const TIMEOUT_MS = 600_000;

/**
 * Registers a test that runs the application with many seeds. The error of a failed test contains
 * the seed and the faults that are needed for the failure. It also has the link of a page that
 * shows the run step by step, and says how to repeat it: `SEALANE_SIM_RUN=FILE` repeats a saved
 * run, and `SEALANE_SIM_SEED=N` runs one seed.
 * @example
 * simulationTest("no money is made or lost", {
 *   app: bankApp,
 *   workload: transfers,
 *   invariant: (committed) => expect(total(committed)).toBe(0),
 * });
 */
export function simulationTest<Input, Output, State>(
  name: string,
  options: SimulationTestOptions<Input, Output, State>,
): void {
  checkOptions("simulationTest", options, { ...OF_SEARCH, timeoutMs: ANY });
  const { timeoutMs = TIMEOUT_MS, ...search } = options;
  test(name, { timeout: timeoutMs }, () => {
    const { SEALANE_SIM_RUN: run, SEALANE_SIM_SEED: seed } = process.env;
    const chosen = seed === undefined ? search : { ...search, firstSeed: Number(seed), seeds: 1 };
    const failure = findFailure(chosen, run === undefined ? undefined : readFileSync(run, "utf8"));
    if (failure === undefined) return;
    const saved = saveFailure(chosen, failure);
    // Vitest takes a regular expression.
    const pattern = name.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");
    const shell = userShell(process);
    const again = shell.withVariable("SEALANE_SIM_RUN", saved.run, `npx vitest run -t ${shell.word(pattern)}`);
    throw new Error(
      [
        safeLines(failure.message),
        ...(saved.page === undefined ? [] : [`Watch it step by step: ${saved.page}`]),
        `Repeat this run:       ${again}`,
        `Repeat the whole seed: SEALANE_SIM_SEED=${failure.seed}`,
      ].join("\n"),
    );
  });
}
