/** Runs three lives of a service on real processes. */
import { test } from "vitest";
import { expectGoodLife } from "./support.js";

test.each([1, 2, 3])("a service of real processes keeps every promise with seed %i", (seed) =>
  expectGoodLife({ seed }, true),
);
