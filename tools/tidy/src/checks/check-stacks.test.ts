import { expect, test } from "vitest";
import { checkStacks } from "./check-stacks.js";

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
