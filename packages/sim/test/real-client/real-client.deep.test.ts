/** Many simulated runs with the real client. */
import { expect, test } from "vitest";
import { seeds } from "../support.js";
import { simulateAppends } from "./simulate-appends.js";
import { simulateClients } from "./simulate-clients.js";
import { simulateGathering } from "./simulate-gathering.js";
import { simulateOrder } from "./simulate-order.js";

const RUNS = { single: 25, gathered: 60 };

test.each(seeds(RUNS.single))("the real client's writes run once and its answers are true: seed %i", async (seed) => {
  const { violation } = await simulateClients(seed);
  expect(violation?.message).toBeUndefined();
});

test("each gathered call runs once, and gets its own answer", async () => {
  let shared = 0;
  for (const seed of seeds(RUNS.gathered)) {
    const { report, answers } = await simulateGathering(seed);
    expect(report.violation, `seed ${seed}`).toBeUndefined();
    shared += answers.length - new Set(answers.map(({ txId }) => txId)).size;
  }
  expect(shared).toBeGreaterThan(20 * RUNS.gathered);
});

test.each([
  ["writes of a record", simulateOrder],
  ["appends", simulateAppends],
])("one client's %s take effect in the order of its calls", async (_, simulate) => {
  const all = [];
  for (const seed of seeds(RUNS.gathered)) {
    const { report, ends } = await simulate(seed);
    expect(report.violation, `seed ${seed}`).toBeUndefined();
    all.push(...ends);
  }
  expect(all.filter((end) => end === "ok").length).toBeGreaterThan(10 * RUNS.gathered);
  expect(all).toEqual(expect.arrayContaining(["undecided", "aborted", "overloaded"]));
});

test("a run with the real client repeats with its seed", async () => {
  const run = () => simulateClients(1, 3_000);
  expect(await run()).toEqual(await run());
});
