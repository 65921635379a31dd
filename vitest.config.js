/** Runs the tests of all packages in one process, which loads every source once. */
import { allTiers } from "./tools/tidy/src/support/vitest.js";

export default allTiers("{bench,deploy,{packages,apps,examples,tools}/*}/");
