/** `SEEDS=100..200` runs other seeds, and `SEEDS=7` repeats one. */
import { expect, test } from "vitest";
import { simulateClients } from "./simulate-clients.js";

const [first = 1, last = first] = (process.env.SEEDS ?? "1..25").split("..").map(Number);

test.each(Array.from({ length: last - first + 1 }, (_, index) => first + index))(
  "the real client's writes run once and its answers are true: seed %i",
  async (seed) => {
    const { violation } = await simulateClients(seed);
    expect(violation?.message).toBeUndefined();
  },
);

test("a run with the real client repeats with its seed", async () => {
  const run = () => simulateClients(1, 3_000);
  expect(await run()).toEqual(await run());
});
