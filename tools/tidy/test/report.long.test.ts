/** A run that does less than it was asked to must fail. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { ROOT } from "../src/run/times.js";

const VITEST = ["node_modules/vitest/vitest.mjs", "run", "--mode", "built", "--project", "quick"];

test.each([
  [["check-stacks", "check-stakcs"], 'no test file of this run has "check-stakcs" in its path'],
  [["check-stacks", "-t", "a name that no test has"], "no test has that name"],
])("a run with %j fails", (words, why) => {
  const { status, stdout } = spawnSync(process.execPath, [...VITEST, ...words], { cwd: ROOT, encoding: "utf8" });
  expect(stdout).toContain(`FAILED: ${why}`);
  expect(status).toBe(1);
});
