import { expect, test } from "vitest";
import { checkTestSettings, checkTiers } from "./check-tests.js";

const TESTS = 'import { expect, test } from "vitest";\n';

test.each([
  ["packages/kv/test/a.slow.test.ts", "quick"],
  ["packages/kv/test/a.long.deep.test.ts", "deep"],
  ["packages/kv/test/a.test.long.ts", undefined],
  ["packages/kv/test/a.spec.ts", undefined],
  ["packages/kv/test/a.test.js", undefined],
  ["packages/kv/tests/a.test.ts", undefined],
  ["packages/kv/test/a-test.ts", undefined],
])("finds that %s is in no tier", (file, tier) => {
  const listed = new Map(tier === undefined ? [] : [[file, tier]]);
  expect(checkTiers(new Map([[file, TESTS]]), listed)).toEqual([expect.stringContaining(`${file}: it is in no tier`)]);
});

test("accepts each tier, and a helper that declares tests", () => {
  const listed = new Map([
    ["packages/kv/src/a.property.test.ts", "quick"],
    ["packages/kv/test/a.long.test.ts", "long"],
    ["packages/kv/test/a.deep.test.ts", "deep"],
  ]);
  const files = new Map([...listed.keys()].map((file) => [file, 'import "../test/suite.js";']));
  expect(checkTiers(files.set("packages/kv/test/suite.ts", TESTS), listed)).toEqual([]);
});

test("finds a test that has the name of its source", () => {
  const files = new Map([
    ["packages/kv/src/index.ts", 'import "./codec.js";'],
    ["packages/kv/test/codec.ts", TESTS],
  ]);
  expect(checkTiers(files, new Map())).toEqual([expect.stringContaining("test/codec.ts: it is in no tier")]);
});

test("finds two deep parts with one name", () => {
  const listed = new Map(["kv", "wire"].map((name) => [`packages/${name}/test/a.deep.test.ts`, "deep"]));
  expect(checkTiers(listed, listed)).toEqual(["a.deep.test.ts: two parts of the deep run have this name"]);
});

test.each(["process.env.CI", 'process.env["CI"]', "import.meta.env.CI", 'const { PATH, CI = "" } = process.env'])(
  "finds %s in a test",
  (code) => {
    const files = new Map([["packages/kv/test/support.ts", `${code}; process.env.SEALANE_SEED`]]);
    expect(checkTestSettings(files)).toEqual(["packages/kv/test/support.ts: a test must not read CI"]);
  },
);
