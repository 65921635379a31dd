import { expect, test } from "vitest";
import { runSeeds } from "./support.js";

const first = 1 + 10_000 * (Number(process.env.SEALANE_SEED ?? 1) - 1);

test("nodes on faulty disks keep every rule, and meet each kind of case", async () => {
  const { status, output } = await runSeeds(["--seeds", `${first}..${first + 39}`]);
  expect(output).toContain("40 of 40 runs kept every rule");
  expect(status).toBe(0);
  const cases = ["damages", "power cuts", "gaps", "backups", "backups that fail", "restores", "recoveries"];
  const repairs = ["repairs", "crashes in a repair", "services that have repaired themselves"];
  for (const what of [...cases, ...repairs, "refused recoveries", "services that wait for a damaged node"])
    expect(output).toMatch(new RegExp(`^ *[1-9]\\d*  ${what}$`, "m"));
}, 900_000);

test("a seed decides the whole run", async () => {
  const { output: both } = await runSeeds(["--seeds", `${first}..${first + 1}`, "--story"]);
  const { output: second } = await runSeeds(["--seeds", `${first + 1}`, "--story"]);
  const story = second.split("\n").filter((line) => /^ *\d+\.\d{3} /.test(line));
  expect(story.length).toBeGreaterThan(30);
  expect(both).toContain(story.join("\n"));
}, 120_000);

test.each([
  ["a chunk is removed just before it gets its committed name", 864, "13.620 n0: deleted file"],
  ["a rollback meets a damaged positions table", 1073, "13.233 n1: zeroed block"],
  ["a chunk is damaged while its node starts", 1732, "10.790 n4: the write"],
])(
  "a node repairs itself if %s",
  async (_, seed, event) => {
    const { status, output } = await runSeeds(["--seeds", `${seed}`, "--story"]);
    // Any change of the disk code can change the course of a seed. Then look for another one.
    expect(output).toContain(event);
    expect(status).toBe(0);
  },
  120_000,
);
