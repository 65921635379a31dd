/** npm reads some files that know no catalog. These tests keep them equal to the workspace. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parse } from "yaml";
import {
  bundledEntries,
  entryPoints,
  formsOf,
  manifestFields,
  readManifest,
  readParts,
  withRelativeImports,
} from "../src/layout.js";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const read = (file: string) => readFileSync(join(ROOT, file), "utf8");
const { catalog } = parse(read("pnpm-workspace.yaml"));
const sealane = readManifest(ROOT);
const parts = readParts(ROOT);

function pinned(names: readonly string[], prefix = "") {
  return Object.fromEntries(names.map((name) => [name, prefix + catalog[name]]));
}

test("the package.json at the root has the entry points and programs of all public packages", () => {
  const { main, types, typesVersions, exports, bin } = sealane;
  // The order of conditions matters.
  expect(JSON.stringify(exports)).toBe(JSON.stringify(manifestFields(parts).exports));
  expect({ main, types, typesVersions, exports, bin }).toEqual(manifestFields(parts));
});

test("the package `sealane` exports no /internal path, and its own modules still reach one", () => {
  expect(entryPoints(parts).filter(({ path }) => /\/internal\b/.test(path))).toEqual([]);
  const exports = { ".": { default: "./dist/index.js" }, "./internal": { default: "./dist/internal.js" } };
  const kv = [{ source: "packages/kv", target: "dist/kv", manifest: { name: "@sealane/kv", version: "1", exports } }];
  expect(entryPoints(kv).map(({ path }) => path)).toEqual(["./kv"]);
  expect(bundledEntries(kv).map(({ name }) => name)).toEqual(["kv-index"]);
  expect(withRelativeImports('import "@sealane/kv/internal";', "dist/cli/dist/a.js", kv)).toBe(
    'import "../../kv/dist/internal.js";',
  );
});

test("the package.json at the root has their dependencies, in the versions of the catalog", () => {
  const needed = parts.flatMap(({ manifest }) => Object.entries(manifest.dependencies ?? {}));
  expect(sealane.dependencies).toEqual(pinned(needed.flatMap(([name, from]) => (from === "catalog:" ? name : []))));
  expect(sealane.devDependencies).toEqual(pinned(Object.keys(sealane.devDependencies ?? {})));
  const peers = parts.flatMap(({ manifest }) => Object.entries(manifest.peerDependencies ?? {}));
  const outside = peers.filter(([name]) => !name.startsWith("@sealane/"));
  expect(sealane.peerDependencies).toEqual(Object.fromEntries(outside));
  expect(Object.keys(sealane.peerDependenciesMeta)).toEqual(Object.keys(sealane.peerDependencies));
});

test("bundlers may leave out what a program does not use, except for the web component", () => {
  const withEffects = parts.filter(({ manifest }) => Array.isArray(manifest.sideEffects));
  const entries = entryPoints(withEffects).filter(({ file }) => file.endsWith("/index.js"));
  expect(sealane.sideEffects).toEqual([
    ...withEffects.map(({ target }) => `./${target}/dist/*.js`),
    ...entries.map(({ path }) => `./${formsOf(path)[0]}`),
  ]);
});

test("all packages have one version, and the changelog begins with it", () => {
  expect(new Set(parts.map(({ manifest }) => manifest.version))).toEqual(new Set([sealane.version]));
  expect(read("packages/node/src/host/shared/release.ts")).toContain(`name: "${sealane.version}"`);
  expect(/^## (\S+)/m.exec(read("CHANGELOG.md"))?.[1]).toBe(sealane.version);
});

test("a new project asks for the versions that the tests use", () => {
  const { dependencies, devDependencies } = readManifest(join(ROOT, "apps/create/template"));
  const { sealane: range, ...others } = { ...dependencies, ...devDependencies };
  expect(range).toBe(`^${sealane.version}`);
  expect(others).toEqual(pinned(Object.keys(others), "^"));
});

test.each(["packages/operate/src/store/open-store.ts", "deploy/container/Containerfile", "docs/install.md"])(
  "%s names the S3 client that the tests use",
  (file) => {
    for (const name of ["@aws-sdk/client-s3", "@aws-sdk/lib-storage"]) {
      expect(read(file)).toContain(`${name}@${catalog[name]}`);
    }
  },
);

test("imports of other packages become relative, and other mentions do not", () => {
  const code = [
    'import { a } from "@sealane/wire/api";',
    'import "@sealane/receipt";',
    'const b = await import("@sealane/client"), name = "@sealane/node";',
    ' * import { map } from "@sealane/kv";',
    "//# sourceMappingURL=a.js.map",
  ];
  expect(withRelativeImports(code.join("\n"), "dist/cli/dist/a.js", parts).split("\n")).toEqual([
    'import { a } from "../../wire/dist/api.js";',
    'import "../../receipt/dist/index.js";',
    'const b = await import("../../client/dist/index.js"), name = "@sealane/node";',
    ' * import { map } from "sealane/kv";',
  ]);
  expect(() => withRelativeImports('import "@sealane/test-support/readme";', "dist/a.js", parts)).toThrow(
    "is not public",
  );
});

test("declarations import each other through the files that `exports` leads to", () => {
  const imported = (name: string) => withRelativeImports(`import "${name}";`, "dist/node/dist/a.d.ts", parts);
  expect(imported("@sealane/kv")).toBe('import "../../entries/kv.js";');
  expect(imported("@sealane/client")).toBe('import "../../client/dist/index.js";');
  expect(imported("@sealane/wire/internal")).toBe('import "../../wire/dist/internal.js";');
});

test("the README's two commands and the installation from git use no syntax that cmd lacks", () => {
  const [, block] = /```sh\n(npx -y pnpm@12 dev.*?)\n```/s.exec(read("README.md"));
  const workspace = ["apps/demo", "tools/pack", ...parts.map(({ source }) => source)];
  const lines = [
    ...block.split("\n"),
    ...["dev", "test", "build", "prepare", "prepack"].map((name) => sealane.scripts[name]),
    ...workspace.map((folder) => readManifest(join(ROOT, folder)).scripts.build),
  ];
  // cmd has `&&`, but no comments, single quotes, patterns, or variables before a command.
  const PORTABLE = /^(node|npx|pnpm|tsc|vite|vitest)( [\w@./=-]+)*$/;
  expect(lines.flatMap((line) => line.split(" && ")).filter((command) => !PORTABLE.test(command))).toEqual([]);
});
