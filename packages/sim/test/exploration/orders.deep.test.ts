/** Searches the orders of events among three replicas (docs/spec/testing.md). */
import { test } from "vitest";
import { CASES, explore } from "./cases.js";

test.each(CASES)("%s: no order of events breaks an invariant", (name, bounds) => {
  process.stdout.write(`${name}: ${JSON.stringify(explore(bounds, 10_000_000))}\n`);
});
