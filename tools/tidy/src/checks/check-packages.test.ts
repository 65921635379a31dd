import { tsBlocks } from "@sealane/test-support/ts-blocks";
import { expect, test } from "vitest";
import { checkBuilds, checkDependencies, checkReadmes, checkVersions } from "./check-packages.js";

test.each(["1.2.3", "^1.2.3", "*", "workspace:*"])("finds version %s of an npm package", (version) => {
  const manifest = JSON.stringify({ dependencies: { zod: version } });
  expect(checkVersions(new Map([["packages/wire/package.json", manifest]]))).toHaveLength(1);
});

test.each(["dependencies", "devDependencies", "optionalDependencies"])("checks %s", (field) => {
  const manifest = JSON.stringify({ [field]: { "@sealane/wire": "catalog:" } });
  expect(checkVersions(new Map([["bench/package.json", manifest]]))).toEqual([
    'bench/package.json: @sealane/wire is "catalog:", not "workspace:*"',
  ]);
});

test.each(["4.1.12", "catalog:", "*", "~4.1.0"])("finds peer dependency %s, which is not a range", (version) => {
  const manifest = (range: string) => JSON.stringify({ peerDependencies: { vitest: range } });
  expect(checkVersions(new Map([["packages/sim/package.json", manifest(version)]]))).toEqual([
    `packages/sim/package.json: vitest is "${version}", not a range such as ">=3"`,
  ]);
  expect(checkVersions(new Map([["packages/sim/package.json", manifest(">=3")]]))).toEqual([]);
});

test("versions may come from the catalog and the workspace", () => {
  const manifest = JSON.stringify({
    dependencies: { zod: "catalog:", typescript: "catalog:other", "@sealane/wire": "workspace:*" },
  });
  expect(checkVersions(new Map([["packages/kv/package.json", manifest]]))).toEqual([]);
});

test("finds an import of a package that is only a development dependency", () => {
  const manifest = JSON.stringify({ devDependencies: { "@sealane/wire": "workspace:*" } });
  const files = new Map([
    ["packages/kv/package.json", manifest],
    ["packages/kv/src/index.ts", 'import { seqno } from "@sealane/wire";'],
  ]);
  expect(checkDependencies(files)).toEqual([
    "packages/kv/src/index.ts: @sealane/wire is not among the package's dependencies",
  ]);
});

test("finds an unused dependency that the table forbids", () => {
  const manifest = JSON.stringify({ dependencies: { hono: "catalog:" } });
  expect(checkDependencies(new Map([["packages/kv/package.json", manifest]]))).toEqual([
    "packages/kv/package.json: the import table has no hono",
  ]);
});

test("finds a package without a README or without a test of its examples", () => {
  const files = new Map([["packages/kv/package.json", "{}"]]);
  expect(checkReadmes(files)).toHaveLength(2);
  files.set("packages/kv/README.md", "# kv");
  files.set("packages/kv/test/readme.test.ts", "test.todo('runs')");
  expect(checkReadmes(files)).toEqual(["packages/kv: test/readme.test.ts does not run the README's examples"]);
  files.set("packages/kv/test/readme.test.ts", 'runReadme(new URL("../README.md", import.meta.url));');
  expect(checkReadmes(files)).toEqual([]);
});

test("the examples of a README are its ts blocks", () => {
  const markdown = "a\n```ts\none();\n\n  two();\n```\n```sh\nls\n```\n```ts\nthree();\n```\n```tsx\nno\n```\n";
  expect(tsBlocks(markdown)).toEqual(["one();\n\n  two();\n", "three();\n"]);
  expect(tsBlocks("# nothing\n")).toEqual([]);
});

test("a build that also writes the packages below it is found", () => {
  const scripts = { build: "tsc -b && vite build", check: "tsc", start: "tsc -b" };
  expect(checkBuilds(new Map([["apps/demo/package.json", JSON.stringify({ scripts })]]))).toEqual([
    'apps/demo/package.json: "build" must run tsc without -b',
  ]);
});
