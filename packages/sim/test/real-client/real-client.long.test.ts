import { expect, test } from "vitest";
import { testClients } from "./client-tests.js";
import { simulateClients } from "./simulate-clients.js";

testClients({ single: 4, gathered: 6 });

test("a run with the real client repeats with its seed", async () => {
  const run = () => simulateClients(1, 3_000);
  expect(await run()).toEqual(await run());
});
