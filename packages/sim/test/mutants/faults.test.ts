/**
 * Planted faults quote the sources. If you change a quoted line, correct the quote in the file of
 * this folder that has the fault.
 */
import { expect, test } from "vitest";
import { CLIENT_FAULTS } from "./client-faults.js";
import { CRASH_FAULTS } from "./crash-faults.js";
import { FAULTS } from "./faults.js";
import { HOST_FAULTS } from "./host-faults.js";
import { LIFE_FAULTS } from "./life-faults.js";
import { NODE_FAULTS } from "./node-faults.js";
import { OVERLOAD_FAULTS } from "./overload-faults.js";
import { plant } from "./plant.js";
import { PROOF_FAULTS } from "./proof-faults.js";

test.each([
  ...FAULTS,
  ...CRASH_FAULTS,
  ...NODE_FAULTS,
  ...CLIENT_FAULTS,
  ...PROOF_FAULTS,
  ...LIFE_FAULTS,
  ...OVERLOAD_FAULTS,
  ...HOST_FAULTS,
])("the fault $name fits the sources", (fault) => {
  expect(() => plant(fault)).not.toThrow();
});
