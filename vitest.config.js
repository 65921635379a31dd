/** Runs the tests of all packages in one process, which loads every source once. */
import { mergeConfig } from "vitest/config";
import shared from "./tools/tidy/src/support/vitest.js";

const folders = "{bench,deploy,{packages,apps,examples,tools}/*}";
export default mergeConfig(
  { ...shared, test: { ...shared.test, include: [] } },
  { test: { include: [`${folders}/src/**/*.test.ts`, `${folders}/test/**/*.test.ts`] } },
);
