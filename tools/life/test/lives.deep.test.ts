/** Runs 300 simulated lives of a service. */
import { test } from "vitest";
import { expectGoodLife } from "./support.js";

const SEEDS = Array.from({ length: 300 }, (_, index) => index + 1);

test.each(SEEDS)("a simulated service keeps every promise with seed %i", (seed) => expectGoodLife({ seed }));
