/**
 * The shared configuration of mutation tests (`pnpm test:stryker`). Stryker copies the package, changes
 * one place in its sources at a time, and runs the tests that use this place. README tests need files
 * outside the copy, so they do not run.
 */
import { fileURLToPath } from "node:url";

process.env.SEALANE_STRYKER = "1"; // `vitest.js` reads it, also in the processes that Stryker starts

export default {
  testRunner: "vitest",
  plugins: ["@stryker-mutator/vitest-runner", fileURLToPath(new URL("./stryker-ignored.js", import.meta.url))],
  coverageAnalysis: "perTest",
  vitest: { related: false }, // the first run shows which tests use which place
  concurrency: 2,
  mutate: ["src/**/*.ts", "!src/**/*.test.ts", "!src/**/index.ts"],
  // An empty string would either not compile, or only change an error message.
  mutator: { excludedMutations: ["StringLiteral"] },
  ignorers: ["without-effect"],
  ignoreStatic: true, // code that runs at import would need all tests for each change
  incremental: true,
  incrementalFile: ".sealane/stryker-incremental.json",
  // This file does not exist. Stryker would rewrite it with an API that TypeScript 7 no longer has.
  tsconfigFile: ".sealane/none.json",
  ignorePatterns: ["dist", ".sealane", "bench", "tsconfig*.json"],
  tempDirName: ".sealane/stryker",
  reporters: ["clear-text", "progress-append-only", "json"],
  jsonReporter: { fileName: ".sealane/stryker.json" },
  clearTextReporter: { allowColor: false, allowEmojis: false, logTests: false, reportTests: false },
  timeoutMS: 20_000, // for busy machines
  timeoutFactor: 4,
};
