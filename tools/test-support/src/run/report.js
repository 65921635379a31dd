/** Ends a run with the times of its slow files, and fails it if it did less than it was asked to. */
import { existsSync } from "node:fs";
import { SHARED } from "../shared.js";
import { pathOf, timeLine } from "./times.js";

/** A test that reads the data of other implementations has these words in its name. */
const OUTSIDE = "outside data";
/** The summary leaves out faster files. Vitest prints the time of each file when it ends. */
const SLOW_MS = 2_000;

/** @typedef {import("vitest/node").TestModule} TestModule */

export default class Report {
  /** @type {import("vitest/node").Vitest | undefined} */
  #vitest;

  /** @param {import("vitest/node").Vitest} vitest */
  onInit(vitest) {
    this.#vitest = vitest;
  }

  /**
   * @param {readonly TestModule[]} modules
   * @param {readonly unknown[]} _errors
   * @param {string} reason
   */
  async onTestRunEnd(modules, _errors, reason) {
    const vitest = this.#vitest;
    if (vitest === undefined || vitest.config.watch || reason === "interrupted") return;
    // Vitest has no public name for the paths on its command line, so a test checks this one.
    const /** @type {string[]} */ filters = Reflect.get(vitest, "filenamePattern") ?? [];
    for (const filter of filters) {
      // It ignores a mistyped path as long as another one matches.
      if ((await vitest.globTestSpecifications([filter])).length > 0) continue;
      say(`FAILED: no test file of this run has "${filter}" in its path.`);
      process.exitCode = 1;
    }
    const pattern = vitest.config.testNamePattern;
    const hasLine = filters.some((filter) => /:\d+$/.test(filter));
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    if ((pattern !== undefined || hasLine) && tests.every((test) => test.result().state === "skipped")) {
      say("FAILED: no test with that name or line has run.");
      process.exitCode = 1;
      return;
    }
    if (hasLine) return;
    const slow = modules.filter((module) => msOf(module) >= SLOW_MS).sort((a, b) => msOf(b) - msOf(a));
    if (slow.length > 1) say("The slowest files:", ...slow.map((module) => timeLine(msOf(module), pathOf(module))));

    // A file that has failed is reported already, and its remaining tests count as skipped.
    const skipped = modules.filter((module) => module.ok()).flatMap((module) => skippedIn(module, pattern));
    // Somebody who names the folder wants these tests to run.
    const hasData = existsSync(SHARED) || process.env.SEALANE_SHARED !== undefined;
    const wrong = skipped.filter((name) => hasData || !name.includes(OUTSIDE));
    if (skipped.length > wrong.length) {
      say(`Skipped: ${skipped.length - wrong.length} tests of ${OUTSIDE}, because there is no folder ${SHARED}.`);
    }
    if (wrong.length === 0) return;
    // Some tests check what only Linux has. There, every test must run.
    const isFailure = process.platform === "linux";
    say(
      isFailure ? "FAILED: these tests were skipped:" : "Skipped on this system:",
      ...wrong.map((name) => `  ${name}`),
    );
    if (isFailure) process.exitCode = 1;
  }
}

/**
 * @param {TestModule} module
 * @param {RegExp} [pattern] - Only the tests with such a name were asked for.
 * @returns {string[]} The names of the skipped tests, and of skipped suites that have no test.
 */
function skippedIn(module, pattern) {
  const empty = [...module.children.allSuites()].filter((suite) => suite.children.size === 0);
  const skipped = [...module.children.allTests("skipped"), ...empty.filter((suite) => suite.state() === "skipped")];
  const asked = skipped.filter(({ fullName }) => pattern?.test(fullName.replaceAll(" > ", " ")) ?? true);
  return asked.map(({ fullName }) => `${pathOf(module)} > ${fullName}`);
}

/**
 * @param {TestModule} module
 * @returns {number} The time to load the file and to run its tests.
 */
function msOf(module) {
  const { collectDuration, duration } = module.diagnostic();
  return collectDuration + duration;
}

/** @param {...string} lines */
function say(...lines) {
  process.stdout.write(`${lines.join("\n")}\n\n`);
}
