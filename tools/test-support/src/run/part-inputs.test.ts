import { expect, test } from "vitest";
import { hasherOf } from "./part-inputs.js";

const PART = "packages/a/test/x.deep.test.ts";
const manifest = (name: string, more = {}) => JSON.stringify({ name: `@sealane/${name}`, ...more });
const FILES = {
  "pnpm-lock.yaml": "",
  "vitest.config.js": "",
  "README.md": "",
  "docs/one.txt": "",
  "docs/two.txt": "",
  "tools/test-support/package.json": manifest("test-support"),
  "tools/test-support/src/pass.ts": 'new URL("../../../..", import.meta.url)',
  "tools/test-support/src/run/slow-files.txt": "",
  "tools/pack/package.json": manifest("pack"),
  "tools/pack/src/bundle.js": 'new URL("../../..", import.meta.url)',
  "apps/cli/package.json": manifest("cli", { dependencies: { "@sealane/other": "" } }),
  "apps/cli/src/main.ts": "",
  "packages/a/package.json": manifest("a", { devDependencies: { "@sealane/b": "" } }),
  "packages/a/test/helper.ts": 'readFile(new URL("../../../docs/one.txt", import.meta.url))',
  "packages/b/package.json": manifest("b", { dependencies: { "@sealane/c": "" } }),
  "packages/c/package.json": manifest("c"),
  "packages/c/src/index.ts": "",
  "packages/other/package.json": manifest("other"),
  "packages/other/test/fixture.ts": "",
};
const ALWAYS = ["pnpm-lock.yaml", "vitest.config.js", "tools/test-support/src/pass.ts", "packages/a/test/helper.ts"];
const BASE = [...ALWAYS, "packages/c/src/index.ts"];
const OTHER = "packages/other/test/fixture.ts";

function hash(files: Record<string, string>, commit = "1"): string {
  return hasherOf(new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])), commit)(PART);
}

test.each([
  ["nothing else", "", []],
  ["a page, through a helper", 'import "./helper.js"', ["docs/one.txt"]],
  ["any page", `new URL(\`../../../docs/\${name}\`)`, ["docs/one.txt", "docs/two.txt"]],
  ["a helper of another package", 'import "../../other/test/fixture.js"', [OTHER]],
  ["a package that it does not declare", 'resolve("@sealane/other/package.json")', [OTHER]],
  ["a built program, from the root", 'expectToPass(["apps/cli/dist/main.js"])', ["apps/cli/src/main.ts", OTHER]],
  ["the bundled command", "spawn(SEALANE)", ["tools/pack/src/bundle.js", "apps/cli/src/main.ts", OTHER]],
  [
    "the whole repository",
    'new URL("../../..", import.meta.url)',
    ["README.md", "docs/one.txt", "docs/two.txt", "tools/pack/src/bundle.js", "apps/cli/src/main.ts", OTHER],
  ],
])("a part that uses %s runs again only if that, its packages or the settings change", (_, code, more) => {
  const files = { ...FILES, [PART]: code };
  const counted = Object.entries(FILES)
    .filter(([path, text]) => !path.endsWith("package.json") && hash({ ...files, [path]: `${text} ` }) !== hash(files))
    .map(([path]) => path);
  expect(counted.sort()).toEqual([...BASE, ...more].sort());
});

test("a new file counts, and so does a new name", () => {
  const files = { ...FILES, [PART]: "" };
  const hashes = [{}, { "packages/c/src/y.ts": "" }, { "packages/c/src/z.ts": "" }].map((more) =>
    hash({ ...files, ...more }),
  );
  expect(new Set(hashes).size).toBe(3);
});

test("the commit counts only for a part that asks for it", () => {
  const counts = (code: string) => hash({ ...FILES, [PART]: code }, "1") !== hash({ ...FILES, [PART]: code }, "2");
  expect(["", 'git("rev-parse", "HEAD")'].map(counts)).toEqual([false, true]);
});
