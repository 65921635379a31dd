import { test } from "vitest";
import { CASES, explore } from "./cases.js";

test.each(CASES)("%s: no order of events breaks an invariant in the first states", (_, bounds) => {
  explore(bounds, 100_000);
});
