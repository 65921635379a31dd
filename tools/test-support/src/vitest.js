/**
 * The shared test configuration. Each tier of tests is one project of Vitest.
 *
 * Tests import the sources, so a single file runs without a build. The root's scripts build first,
 * and pass `--mode built`. Then Node.js loads the compiled files itself, which takes less time.
 */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig } from "vitest/config";
import { TIER_NAMES, TIERS } from "./run/tiers.js";
import { SlowestFirst } from "./run/times.js";

const MINUTE_MS = 60_000;
/**
 * Much longer than any test of the tier needs, because a busy machine can be slow. So a test needs
 * no timeout of its own.
 */
const TIMEOUT_MS = { quick: 3 * MINUTE_MS, long: 10 * MINUTE_MS, deep: 240 * MINUTE_MS };
/** A poll ends before its test, so that the test can say what it waited for. */
const POLL_MS = { quick: MINUTE_MS, long: 2 * MINUTE_MS, deep: 5 * MINUTE_MS };
const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
/**
 * Node.js reads extra authorities at each start, which can take longer than a whole command. Only
 * downloads need them, so tools/pack/test/machine.ts puts them back.
 */
const NO_AUTHORITIES = { NODE_EXTRA_CA_CERTS: "", DOWNLOAD_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? "" };
/** A quick test needs only Node.js. It finds no other program, also on a machine that has one. */
const ENV = { quick: { ...NO_AUTHORITIES, PATH: here("./no-programs") }, long: NO_AUTHORITIES, deep: NO_AUTHORITIES };

/**
 * The settings of one tier.
 * @param {import("./run/tiers.js").Tier} tier
 * @param {{ folders?: string, isBuilt?: boolean }} [options] - `folders` is a pattern for the
 * packages, from the root of the run.
 */
export function tierConfig(tier, { folders = "", isBuilt = false } = {}) {
  const conditions = isBuilt ? [] : ["source"];
  return {
    plugins: isBuilt ? [compiledFiles()] : [],
    // A new project imports the packages through the one package `sealane`.
    resolve: { conditions, alias: [{ find: /^sealane\//, replacement: "@sealane/" }] },
    ssr: { resolve: { conditions } },
    // The settings of the pages are not in a tsconfig.json, where Vite would look for them.
    oxc: { jsx: { importSource: "preact" } },
    test: {
      name: tier,
      include: [`${folders}{src,test}/${TIERS[tier].include}`],
      exclude: [...configDefaults.exclude, ...TIERS[tier].exclude],
      setupFiles: [here("./seed-setup.ts"), here("./tables-setup.ts")],
      env: ENV[tier],
      // Loading the modules takes longer than most test files, so the files of one process share them.
      isolate: false,
      // The simulator makes many short-lived objects. With more room, fewer of them are copied.
      execArgv: ["--max-semi-space-size=64"],
      // Vite would need seconds for each copy of the bundled library of an earlier release.
      server: { deps: { external: [/\/dist\//, /\/library\.mjs$/] } },
      testTimeout: TIMEOUT_MS[tier],
      hookTimeout: TIMEOUT_MS[tier],
      expect: { poll: { interval: 10, timeout: POLL_MS[tier] } },
    },
  };
}

/** @param {string} [folders] - A pattern for the packages, from the root of the run. */
export function allTiers(folders = "") {
  return defineConfig(({ mode }) => ({
    test: {
      projects: TIER_NAMES.map((tier) => {
        const config = tierConfig(tier, { folders, isBuilt: mode === "built" });
        return { ...config, plugins: [...config.plugins, alwaysReport()] };
      }),
      globalSetup: [here("./watch-output/global-setup.ts")],
      reporters: ["default"],
      sequence: { sequencer: SlowestFirst },
      // Many tests wait for nodes rather than for a processor.
      maxWorkers: availableParallelism() + 1,
    },
  }));
}

export default allTiers();

/**
 * Resolves each source of the product to the file that the build has made of it, if there is one.
 * @returns {import("vite").Plugin}
 */
function compiledFiles() {
  return {
    name: "compiled-files",
    enforce: "pre",
    async resolveId(id, importer, options) {
      const source = await this.resolve(id, importer, options);
      const compiled = source?.id.replace(/^(.*\/(?:packages|apps)\/[^/]+)\/src\/(.*)\.tsx?$/, "$1/dist/$2.js");
      return compiled !== undefined && compiled !== source?.id && existsSync(compiled) ? compiled : source;
    },
  };
}

/**
 * Adds the report that fails for skipped tests. The flag `--reporter` would replace a setting.
 * @returns {import("vite").Plugin}
 */
function alwaysReport() {
  const report = here("./run/report.js");
  return {
    name: "always-report",
    configureVitest({ vitest: { config } }) {
      const isThere = config.reporters.some((reporter) => Array.isArray(reporter) && reporter[0] === report);
      if (!isThere) config.reporters.push([report, {}]);
    },
  };
}
