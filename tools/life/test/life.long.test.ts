import { test } from "vitest";
import { expectGoodLife } from "./support.js";

/** Each release founds one of these services. */
test.each([1, 2, 3, 4, 5])("a simulated service keeps every promise with seed %i", (seed) => expectGoodLife({ seed }));
