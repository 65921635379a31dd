/** A run that does less than it was asked to must fail. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT } from "../src/run/times.js";
import { tierConfig } from "../src/vitest.js";

const dir = mkdtempSync(join(tmpdir(), "sealane-report-"));
writeFileSync(join(dir, "ships.test.js"), 'test("ship one", () => {});\ntest.skip("ship two", () => {});\n');
const TABLES = `test("quay", () => {});
test.each([])("each berth", () => {});
describe.each([])("each dock", () => {});
`;
writeFileSync(join(dir, "tables.test.js"), TABLES);
const { setupFiles } = tierConfig("long").test;
writeFileSync(join(dir, "vitest.config.mjs"), `export default ${JSON.stringify({ test: { setupFiles } })};`);
afterAll(() => rmSync(dir, { recursive: true }));

test.each([
  [[], "FAILED: these tests were skipped"],
  [["-t", "ship"], "FAILED: these tests were skipped"],
  [["tables"], /FAILED: these tests were skipped:\n.* each berth \(no rows\)\n.* each dock \(no rows\)/],
  [["-t", "boat"], "FAILED: no test with that name"],
  [["-t", "one", "ships", "boats"], 'FAILED: no test file of this run has "boats" in its path'],
  [["-t", "one", "ships"], undefined],
  [["ships.test.js:1"], undefined],
])("a run with %j says: %s", (words, failure) => {
  const vitest = [join(ROOT, "node_modules/vitest/vitest.mjs"), "run", "--globals"];
  const report = ["--reporter", join(ROOT, "tools/test-support/src/run/report.js")];
  const { status, stdout } = spawnSync(process.execPath, [...vitest, ...report, ...words], { cwd: dir });
  expect(String(stdout)).toMatch(failure ?? "");
  expect(status).toBe(failure === undefined ? 0 : 1);
});
