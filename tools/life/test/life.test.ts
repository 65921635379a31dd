import { expect, test } from "vitest";
import { failureText } from "../src/report.js";
import { readTable, specification } from "../src/table.js";
import { expectGoodLife, simulate } from "./support.js";

test("a simulated service keeps every promise through the tasks that touch its past", () =>
  expectGoodLife({ seed: 4, release: "today", steps: ["new nodes", "archive", "migration", "new key", "restore"] }));

test("a write succeeds although a primary with a full disk hands over before it answers", () =>
  expectGoodLife({ seed: 4, release: "0.3.0", steps: ["full disk"] }));

test("a broken promise names the seed, the steps and the command that repeats them", async () => {
  const table = readTable(specification().replace(/(\[new key\].*)confirmed/, "$1holds"));
  const steps = ["new user", "new key", "restart"];
  const options = { seed: 4, release: "today", steps, promises: ["kept files"], table };
  const lines = failureText(await simulate(options), options, false).split("\n");
  expect([...lines.slice(0, 2), lines.at(-1)]).toEqual([
    'seed 4: "kept files" is broken after "new key"',
    "steps: founding on today, new user, new key",
    'To repeat it: pnpm test:life --seeds 4 --release today --steps "new user,new key" --promises "kept files"',
  ]);
});
