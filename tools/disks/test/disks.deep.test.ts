/** Makes 2,000 runs of the real disk code on faulty disks in memory. */
import { expect, test } from "vitest";
import { runSeeds } from "./support.js";

const SEEDS = 2_000;
const BATCH = 200;

test.each(Array.from({ length: SEEDS / BATCH }, (_, index) => 1 + index * BATCH))(
  "nodes on faulty disks keep every rule from seed %i on",
  async (first) => {
    const { output } = await runSeeds(["--seeds", `${first}..${first + BATCH - 1}`]);
    expect(output).toContain(`${BATCH} of ${BATCH} runs kept every rule`);
  },
  1_800_000,
);
