/** Plants one fault after the other in a bundle of the sources, and runs seeds until one fails. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { expect, onTestFinished, test } from "vitest";
import { plant } from "../../../packages/sim/test/mutants/plant.js";
import { DISK_FAULTS } from "./faults.js";
import { runSeeds } from "./support.js";

const MAIN = fileURLToPath(new URL("../src/main.ts", import.meta.url));

async function runWith(fault, seeds: string) {
  const folder = await mkdtemp(join(tmpdir(), "sealane-disks-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, "main.mjs");
  await build({
    input: MAIN,
    platform: "node",
    resolve: { conditionNames: ["source", "node", "import", "default"] },
    plugins: [plant(fault)],
    output: { file, codeSplitting: false },
  });
  return (await runSeeds(["--seeds", seeds, "--bail"], file)).output;
}

test("the bundle keeps every rule without a fault", async () => {
  expect(await runWith({ name: "none", edits: [] }, "1..10")).toContain("10 of 10 runs kept every rule");
});

test.for(DISK_FAULTS)("a run finds the fault $name", async (fault, { annotate }) => {
  const output = await runWith(fault, "1..400");
  const [found, seed] = /^seed (\d+) breaks the rule "(?!no exception).*/m.exec(output) ?? [];
  expect(found, fault.what).toBeDefined();
  // Otherwise the run would have found another fault than the planted one.
  expect((await runSeeds(["--seeds", seed])).output).toContain("1 of 1 runs kept every rule");
  await annotate(found.slice(0, 200));
});
