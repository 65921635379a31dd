/** Runs the same tests once for each planted fault, and once without a fault. */
import { availableParallelism } from "node:os";
import { tierConfig } from "@sealane/test-support/vitest";
import { defineConfig } from "vitest/config";
import { CLIENT_FAULTS } from "./test/mutants/client-faults.js";
import { CRASH_FAULTS } from "./test/mutants/crash-faults.js";
import { FAULTS } from "./test/mutants/faults.js";
import { HOST_FAULTS } from "./test/mutants/host-faults.js";
import { LIFE_FAULTS } from "./test/mutants/life-faults.js";
import { NODE_FAULTS } from "./test/mutants/node-faults.js";
import { OVERLOAD_FAULTS } from "./test/mutants/overload-faults.js";
import { type Fault, plant } from "./test/mutants/plant.js";
import { PROOF_FAULTS } from "./test/mutants/proof-faults.js";

const shared = tierConfig("long");
const CORE_TESTS = ["test/mutants/judge.mutant.ts", "../consensus/test/{spec,reads,transfer}.test.ts"];
const CRASH_TESTS = ["test/crash.long.test.ts", "../consensus/test/crash.test.ts"];
const CLUSTER_TESTS = ["test/mutants/simulation.mutant.ts"];
const CLIENT_TESTS = ["test/mutants/client.mutant.ts"];
const PROOF_TESTS = ["test/mutants/proofs.mutant.ts"];
const LIFE_TESTS = ["../../tools/life/test/life.mutant.ts"];
const HOST_TESTS = ["../../apps/cli/test/host/host.long.test.ts"];
const NONE: Fault = { name: "none", what: "the core as it is", edits: [] };
/** Each fault runs against the tests that can find it. */
const GROUPS = [
  {
    faults: [NONE],
    tests: [CORE_TESTS, CRASH_TESTS, CLUSTER_TESTS, CLIENT_TESTS, PROOF_TESTS, LIFE_TESTS, HOST_TESTS].flat(),
  },
  { faults: FAULTS, tests: CORE_TESTS },
  { faults: CRASH_FAULTS, tests: CRASH_TESTS },
  { faults: OVERLOAD_FAULTS, tests: ["test/overload.long.test.ts"] },
  { faults: NODE_FAULTS, tests: CLUSTER_TESTS },
  { faults: CLIENT_FAULTS, tests: CLIENT_TESTS },
  { faults: PROOF_FAULTS, tests: PROOF_TESTS },
  { faults: LIFE_FAULTS, tests: LIFE_TESTS },
  { faults: HOST_FAULTS, tests: HOST_TESTS },
];
/** Names of faults, or their first words, such as "client:". Default: all faults. */
const only = process.env.FAULTS ? process.env.FAULTS.split(",") : undefined;
const isNamed = (fault: Fault, words: string) => `${fault.name} `.startsWith(`${words} `);
for (const words of only ?? []) {
  const isKnown = GROUPS.some(({ faults }) => faults.some((fault) => isNamed(fault, words)));
  if (!isKnown) throw new RangeError(`FAULTS: no planted fault begins with "${words}"`);
}

export default defineConfig({
  test: {
    maxWorkers: availableParallelism(),
    projects: GROUPS.flatMap(({ faults, tests }) => faults.map((fault) => ({ fault, tests })))
      .filter(({ fault }) => only?.some((words) => isNamed(fault, words)) ?? true)
      .map(({ fault, tests }) => ({
        ...shared,
        plugins: [plant(fault)],
        test: {
          ...shared.test,
          name: fault.name,
          include: tests,
          env: { FAULT: fault.name },
          provide: { what: fault.what },
        },
      })),
  },
});
