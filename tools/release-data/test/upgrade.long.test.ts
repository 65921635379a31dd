import { test } from "vitest";
import { LAST_RELEASE } from "./support.js";
import { expectRollingUpgrade } from "./upgrade.js";

test.each([LAST_RELEASE])(
  "a service of %s is upgraded node by node under load, and no call fails",
  expectRollingUpgrade,
);
