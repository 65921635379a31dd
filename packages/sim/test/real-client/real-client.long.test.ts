import { expect, test } from "vitest";
import { testClients } from "./client-tests.js";
import { simulateClients } from "./simulate-clients.js";

testClients({ single: 8, gathered: 12 });

test("a run with the real client repeats with its seed", async () => {
  const run = () => simulateClients(1, 3_000);
  expect(await run()).toEqual(await run());
});
