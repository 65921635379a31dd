import { expect, test } from "vitest";
import { seeds } from "../support.js";
import { simulateClients } from "./simulate-clients.js";

test.each(seeds(25))("the real client's writes run once and its answers are true: seed %i", async (seed) => {
  const { violation } = await simulateClients(seed);
  expect(violation?.message).toBeUndefined();
});

test("a run with the real client repeats with its seed", async () => {
  const run = () => simulateClients(1, 3_000);
  expect(await run()).toEqual(await run());
});
