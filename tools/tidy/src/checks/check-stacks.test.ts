import { expect, test } from "vitest";
import { checkFeatures, checkStacks } from "./check-stacks.js";

const STACKS = { "packages/a/src": ["low", "high"] };

test.each([
  ["a higher folder", { "low/x.ts": 'import "../high/y.js";', "high/y.ts": "" }, 1],
  ["a source above the folders", { "high/x.ts": 'import type { Y } from "../y.js";', "y.ts": "" }, 1],
  ["a folder without a place", { "other/x.ts": "" }, 1],
  ["lower folders only", { "high/x.ts": 'import "../low/y.js";', "low/y.ts": "", "z.ts": 'import "./high/x.js";' }, 0],
])("%s: %j", (_, files, count) => {
  const repository = new Map(Object.entries(files).map(([name, text]) => [`packages/a/src/${name}`, text]));
  expect(checkStacks(repository, STACKS)).toHaveLength(count);
});

test.each(["app/app.ts", "core/config.ts", "core/features/history/history.ts"])(
  "the node's log must not import %s",
  (name) => {
    const source = `import type { X } from "../../${name.replace(".ts", ".js")}";`;
    const files = new Map([
      ["packages/node/src/core/log/x.ts", source],
      [`packages/node/src/${name}`, ""],
    ]);
    expect(checkStacks(files)).toHaveLength(1);
  },
);

test.each([
  ["two features in a circle", { "a/x.ts": "b/x", "b/y.ts": "a/y" }, 2],
  [
    "three features in a circle, and one outside",
    { "a/x.ts": "b/x", "b/y.ts": "c/x", "c/y.ts": "a/y", "d/x.ts": "a/x" },
    3,
  ],
  ["two ways to one feature", { "a/x.ts": "b/x", "a/y.ts": "c/x", "b/y.ts": "c/x" }, 0],
  ["imports inside a feature", { "a/x.ts": "a/y" }, 0],
])("%s", (_, imports, count) => {
  const root = "packages/node/src/core/features";
  const repository = new Map(Object.values(imports).map((target) => [`${root}/${target}.ts`, ""]));
  for (const [file, target] of Object.entries(imports)) {
    repository.set(`${root}/${file}`, `import type { X } from "../${target}.js";`);
  }
  expect(checkFeatures(repository)).toHaveLength(count);
});
