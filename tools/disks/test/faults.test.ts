/** Planted faults quote the sources. If you change a quoted line, correct it in faults.ts. */
import { expect, test } from "vitest";
import { plant } from "../../../packages/sim/test/mutants/plant.js";
import { DISK_FAULTS } from "./faults.js";

test.each(DISK_FAULTS)("the quotes of $name match the sources", (fault) => {
  expect(() => plant(fault)).not.toThrow();
});
