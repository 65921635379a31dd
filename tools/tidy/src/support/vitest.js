/** The shared test configuration. Tests use the sources of all packages, so they need no build. */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig } from "vitest/config";
import { BaseSequencer } from "vitest/node";

const conditions = ["source"];
/**
 * Much longer than any test needs, because a busy machine can be slow. So a test needs no timeout of
 * its own.
 */
const timeoutMs = 600_000;
/** These tests run only in `pnpm test:long`, which sets SEALANE_LONG. */
const longTests = "**/*.long.test.ts";
/**
 * Mutation tests (`stryker.js`) run in a copy of the package, where README tests cannot work. To save
 * time, nothing searches their output for keys.
 */
const mutating = process.env.SEALANE_STRYKER !== undefined;
const outsideTests = "test/readme.test.ts";
const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
const exclude = [
  ...configDefaults.exclude,
  ...(process.env.SEALANE_LONG === undefined ? [longTests] : []),
  ...(mutating ? [outsideTests] : []),
];

/** A mutation test ends with the first failure, so fast tests run first and property tests last. */
class QuickFirst extends BaseSequencer {
  /** @override */
  async sort(/** @type {import("vitest/node").TestSpecification[]} */ files) {
    const place = (/** @type {{ moduleId: string }} */ { moduleId }) =>
      moduleId.endsWith(".property.test.ts") ? 2 : moduleId.includes("/src/") ? 0 : 1;
    return files.toSorted((a, b) => place(a) - place(b));
  }
}
const normally = {
  setupFiles: [here("./seed-setup.ts")],
  globalSetup: [here("./watch-output/global-setup.ts")],
};
const underMutation = { setupFiles: [here("./stryker-setup.ts")], sequence: { sequencer: QuickFirst } };

export default defineConfig({
  // A new project imports the packages through the one package `sealane`.
  resolve: { conditions, alias: [{ find: /^sealane\//, replacement: "@sealane/" }] },
  ssr: { resolve: { conditions } },
  // The settings of the pages are not in a tsconfig.json, where Vite would look for them.
  oxc: { jsx: { importSource: "preact" } },
  test: {
    include: ["src/**/*.test.ts", "test/**/*.test.ts"],
    exclude,
    ...(mutating ? underMutation : normally),
    passWithNoTests: true,
    // Loading the modules takes longer than most test files, so the files of one process share them.
    isolate: false,
    // Many tests wait for nodes rather than for a processor.
    maxWorkers: availableParallelism() + 1,
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    // A poll ends before its test, so that the test can say what it waited for.
    expect: { poll: { interval: 10, timeout: timeoutMs / 2 } },
  },
});
