/** Makes 300 simulated runs under faults. */
import { expectToPass } from "@sealane/test-support/pass";
import { test } from "vitest";

test("the service survives a campaign of 300 seeds", () =>
  expectToPass(["packages/sim/dist/campaign/main.js", "--campaign", "--seeds", "1..300"]));
