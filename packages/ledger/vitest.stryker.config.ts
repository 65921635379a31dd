import shared from "@sealane/tidy/vitest";
import type { ViteUserConfig } from "vitest/config";

/** The tests of the mutated files. Other tests also run these files but would find little more. */
const include = [
  "src/{entry,prove,tree}/*.test.ts",
  "src/log/{cose-signatures,ledger}.test.ts",
  "test/ccf-ledgers.test.ts",
];

const config: ViteUserConfig = { ...shared, test: { ...shared.test, include } };
export default config;
