/** Only the compiler can judge the examples, and tests of public types. Others need no types. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { typeErrors, writeExamples } from "@sealane/test-support/examples";
import { folderFor } from "@sealane/test-support/readme";
import { tsBlocks } from "@sealane/test-support/ts-blocks";
import { expect, test } from "vitest";
import { readRepository } from "../src/checks/repository.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const repository = readRepository(root);

/** Each page whose examples a test runs, and the package that they belong to. */
const pages = [...repository].flatMap(([file, text]) => {
  const call = /^runReadme\(new URL\("(.*?)", import.meta.url\)(?:, new URL\("(.*?)")?/m.exec(text);
  if (call === null || !file.endsWith(".test.ts")) return [];
  const base = pathToFileURL(path.join(root, file));
  const page = new URL(call[1], base);
  const packageUrl = call[2] === undefined ? new URL(".", page) : new URL(call[2], base);
  return [{ name: path.relative(root, fileURLToPath(page)), page, packageUrl }];
});

test("the pages with examples were found", () => {
  const callers = [...repository].filter(([file, text]) => file.endsWith(".test.ts") && /^runReadme\(/m.test(text));
  expect(callers.length).toBeGreaterThan(20);
  expect(pages).toHaveLength(callers.length);
});

test.each(pages)("the examples of $name have no type errors", async ({ page, packageUrl }) => {
  const folder = `${folderFor(page, packageUrl)}-types`;
  writeExamples(folder, tsBlocks(readFileSync(page, "utf8")));
  expect(await typeErrors(folder)).toEqual([]);
});

test("the tests of public types hold", async () => {
  const files = [...repository]
    .filter(([file, text]) => file.endsWith(".test.ts") && /expectTypeOf[(<]|\/\/ @ts-expect-error/.test(text))
    .map(([file]) => file);
  expect(files.length).toBeGreaterThan(2);
  const folder = path.join(root, "tools/tidy/.sealane/types");
  const config = {
    extends: "../../tsconfig.test.json",
    compilerOptions: { customConditions: ["source"], rootDir: root },
    files: files.map((file) => path.join(root, file)),
    include: [],
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  const names = files.map((file) => path.relative(folder, path.join(root, file)).replace(/\W/g, "\\$&"));
  expect(await typeErrors(folder, new RegExp(`^(${names.join("|")})\\(`))).toEqual([]);
});
