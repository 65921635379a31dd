import { expect, test } from "vitest";
import { checkDeadSources, checkImportTable, checkIndexes } from "./check-imports.js";
import type { Repository } from "./repository.js";

/** A small repository that follows all rules, apart from the given changes. */
function repository(changes: Readonly<Record<string, string>> = {}): Repository {
  const manifest = (name: string, exports: Readonly<Record<string, string>>): string =>
    JSON.stringify({
      name,
      exports: Object.fromEntries(Object.entries(exports).map(([path, source]) => [path, { source }])),
    });
  return new Map(
    Object.entries({
      "packages/wire/package.json": manifest("@sealane/wire", { ".": "./src/index.ts" }),
      "packages/wire/src/index.ts": 'export { a } from "./a.js";',
      "packages/wire/src/a.ts": 'import { z } from "zod"; export const a = z;',
      "packages/crypto/package.json": manifest("@sealane/crypto", {
        ".": "./src/index.ts",
        "./native": "./src/native.ts",
      }),
      "packages/crypto/src/index.ts": 'export { hash } from "./suite.js";',
      "packages/crypto/src/suite.ts": 'import { sha256 } from "@noble/hashes/sha2.js"; export const hash = sha256;',
      "packages/crypto/src/native.ts":
        'export { native } from "./suites/native-suite.js"; export * as x from "./suite.js";',
      "packages/crypto/src/suites/native-suite.ts": 'export { createHash as native } from "node:crypto";',
      "packages/node/package.json": manifest("@sealane/node", {
        ".": "./src/index.ts",
        "./core": "./src/core/index.ts",
      }),
      "packages/node/src/index.ts": 'import { Core } from "./core/index.js"; import "./host.js"; export { Core };',
      "packages/node/src/host.ts": 'import "node:net"; import "@sealane/crypto/native"; import "undici";',
      "packages/node/src/core/index.ts": 'export { Core } from "./core.js";',
      "packages/node/src/core/core.ts": 'import { a } from "@sealane/wire"; export class Core { a = a; }',
      ...changes,
    }),
  );
}

test("a repository that follows the rules has no violations", () => {
  for (const check of [checkImportTable, checkIndexes, checkDeadSources]) {
    expect(check(repository())).toEqual([]);
  }
});

test("an /internal path follows the rules of its index, on both sides", () => {
  const files = repository({
    "packages/wire/src/internal.ts": 'import "node:fs";',
    "packages/node/src/host.ts": 'import "@sealane/wire/internal";',
    "packages/wire/src/a.ts": 'import "@sealane/crypto/internal";',
  });
  expect(checkDeadSources(files)).toEqual([]);
  const breaking = new Set(checkImportTable(files).map((line) => line.split(":")[0]));
  expect(breaking).toEqual(new Set(["packages/wire/src/a.ts", "packages/wire/src/internal.ts"]));
});

test.each([
  ["a package that the table does not allow", "packages/wire/src/a.ts", 'import { hash } from "@sealane/crypto";'],
  [
    "an npm package that only another package may use",
    "packages/wire/src/a.ts",
    'import { sha256 } from "@noble/hashes/sha2.js";',
  ],
  ["a package whose name starts with an allowed name", "packages/wire/src/a.ts", 'import "zod-extra";'],
  ["a type", "packages/wire/src/a.ts", 'import type { Hash } from "@sealane/crypto";'],
  ["a type in an import type", "packages/wire/src/a.ts", 'export type A = import("@sealane/crypto").Hash;'],
  ["a name to export it again", "packages/wire/src/a.ts", 'export { hash } from "@sealane/crypto";'],
  ["a package at run time", "packages/wire/src/a.ts", 'export const a = () => import("@sealane/crypto");'],
  ["node: in a pure package", "packages/wire/src/a.ts", 'import { readFileSync } from "node:fs";'],
  ["the wrong node: module", "packages/crypto/src/suites/native-suite.ts", 'import "node:fs";'],
  ["an entry point that is not pure", "packages/node/src/core/core.ts", 'import "@sealane/crypto/native";'],
  ["a package that only the host may use", "packages/node/src/core/core.ts", 'import "undici";'],
  ["the host from the core", "packages/node/src/core/core.ts", 'import type { Host } from "../host.js";'],
  ["node: in the core", "packages/node/src/core/core.ts", 'import type { Socket } from "node:net";'],
  ["another package's sources", "packages/wire/src/a.ts", 'import "../../crypto/src/suite.js";'],
  ["its own package by name", "packages/wire/src/a.ts", 'import "@sealane/wire";'],
])("finds an import of %s", (_, file, text) => {
  const violations = checkImportTable(repository({ [file]: text }));
  expect(violations.filter((violation) => violation.startsWith(`${file}: `))).toHaveLength(1);
});

test("finds a node: import when the main entry point starts to use its source", () => {
  const changed = repository({ "packages/crypto/src/index.ts": 'export { native } from "./suites/native-suite.js";' });
  expect(checkImportTable(changed)).toEqual([
    'packages/crypto/src/suites/native-suite.ts: src/index.ts must not import "node:crypto", not even indirectly',
  ]);
});

test("finds a package that is missing in the table", () => {
  const changed = repository({ "packages/new/src/index.ts": "export {};" });
  expect(checkImportTable(changed)).toEqual(["packages/new/src/index.ts: packages/new is not in the import table"]);
});

test("tests may import anything", () => {
  expect(checkImportTable(repository({ "packages/wire/src/a.test.ts": 'import "node:fs"; import "vitest";' }))).toEqual(
    [],
  );
});

test("finds imports of an index above the source", () => {
  const own = repository({ "packages/wire/src/a.ts": 'import type { A } from "./index.js";' });
  expect(checkIndexes(own)).toHaveLength(1);
  const core = repository({ "packages/node/src/core/core.ts": 'import { x } from "./index.js";' });
  expect(checkIndexes(core)).toHaveLength(1);
});

test("finds an index with a star export", () => {
  expect(checkIndexes(repository({ "packages/wire/src/index.ts": 'export * from "./a.js";' }))).toEqual([
    'packages/wire/src/index.ts: export each name instead of "*"',
  ]);
});

test("lets an index export all deprecated names with a star", () => {
  expect(checkIndexes(repository({ "packages/wire/src/index.ts": 'export * from "./deprecated.js";' }))).toEqual([]);
});

test("finds an unused source", () => {
  expect(checkDeadSources(repository({ "packages/wire/src/left-over.ts": "export {};" }))).toEqual([
    "packages/wire/src/left-over.ts: no entry point uses it; move helpers of tests to test/",
  ]);
});
