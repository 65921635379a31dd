import { expect, test } from "vitest";
import { simulateClients } from "./simulate-clients.js";

test("under faults, the real client's writes run once and its answers are true", async () => {
  const { violation, ends } = await simulateClients(2);
  expect(violation).toBeUndefined();
  expect(Object.keys(ends)).toEqual(expect.arrayContaining(["ok", "conflict", "forbidden", "undecided"]));
});
