/** Plants each known mistake in the sources. Some check must find it. */
import { expectToPass } from "@sealane/test-support/pass";
import { test } from "vitest";

test("a check finds each planted fault", () => expectToPass(["packages/sim/test/mutants/run.js"], { FAULTS: "" }));
