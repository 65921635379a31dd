/** Runs the tests of all packages in one process, which loads every source once. */
import { allTiers } from "./tools/test-support/src/vitest.js";

export default allTiers("{bench,deploy,{packages,apps,examples,tools}/*}/");
