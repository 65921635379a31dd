/**
 * Builds the folder `dist` of the package `sealane`. It works on a copy of the sources with the
 * locked dependencies, so the result never depends on what a clone has installed or built before.
 */

import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import { assemble } from "./assemble.js";
import { readManifest, readParts } from "./layout.js";

/** What an install or a build leaves in a clone. */
const NOT_SOURCE = /^(node_modules|dist|\.git|\.turbo|\.sealane|.*\.tsbuildinfo|.*\.tgz)$/;
const STEP_MS_MAX = 30 * 60_000;
/** The package manager that runs this script passes on its task in these. They would mislead pnpm. */
const OUTER_TASK =
  /^(npm_(package|lifecycle)_|npm_config_(global|location|omit|production|dry_run|package|call)$|NODE_ENV$)/i;

/** @param {string} root - The root of the workspace. */
export function build(root) {
  const copy = fs.mkdtempSync(join(tmpdir(), "sealane-build-"));
  try {
    const filter = (/** @type {string} */ path) => relative(root, path) === "" || !NOT_SOURCE.test(basename(path));
    fs.cpSync(root, copy, { recursive: true, filter });
    const parts = readParts(copy);
    const filters = parts.map(({ manifest }) => `--filter=${manifest.name}`);
    pnpm(copy, "install", "--frozen-lockfile", "--filter=sealane", "--filter=@sealane/pack", ...filters);
    pnpm(
      copy,
      "--config.verify-deps-before-run=false",
      "exec",
      "turbo",
      "run",
      "build",
      "--output-logs=errors-only",
      ...filters,
    );
    assemble(copy, root);
    for (const name of readManifest(root).bundleDependencies ?? []) {
      const folder = join("node_modules", name);
      if (fs.existsSync(join(root, folder))) continue;
      fs.cpSync(fs.realpathSync(join(copy, folder)), join(root, folder), { recursive: true });
    }
  } finally {
    fs.rmSync(copy, { recursive: true, force: true });
  }
}

/** @param {string} cwd @param {readonly string[]} args */
function pnpm(cwd, ...args) {
  const inherited = Object.entries(process.env).filter(([name]) => !OUTER_TASK.test(name));
  const { status, error } = spawnSync("npx", ["-y", "pnpm@12", ...args], {
    cwd,
    env: { ...Object.fromEntries(inherited), TURBO_TELEMETRY_DISABLED: "1" },
    stdio: ["ignore", process.stderr, process.stderr], // `npm pack` prints only the file's name to stdout
    shell: process.platform === "win32",
    timeout: STEP_MS_MAX,
  });
  if (status !== 0) throw new Error(`Sealane cannot be built: "pnpm ${args.join(" ")}" failed`, { cause: error });
}
