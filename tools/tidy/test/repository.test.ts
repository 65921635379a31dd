/**
 * Checks the rules of this repository. The tests in `src` show that each check finds violations.
 */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { checkDeadSources, checkImportTable, checkIndexes } from "../src/checks/check-imports.js";
import { checkBuilds, checkDependencies, checkReadmes, checkVersions } from "../src/checks/check-packages.js";
import { checkPurity, checkReminders } from "../src/checks/check-sources.js";
import { checkFeatures, checkStacks } from "../src/checks/check-stacks.js";
import { isSource, readRepository } from "../src/checks/repository.js";

const repository = readRepository(fileURLToPath(new URL("../../..", import.meta.url)));

test("the repository was found", () => {
  expect([...repository.keys()].filter(isSource).length).toBeGreaterThan(50);
});

test.each([
  ["sources import only what the import table allows", checkImportTable],
  ["no source imports an index above it, and index files list names", checkIndexes],
  ["an entry point uses every source", checkDeadSources],
  ["folders in a stack import only from those below", checkStacks],
  ["the features of the node import each other in no circle", checkFeatures],
  ["pure parts use no clock, timer, random number, console or Node global", checkPurity],
  ["reminders have an issue number", checkReminders],
  ["versions come from the catalog, and peer dependencies are ranges", checkVersions],
  ["package.json names all imported packages, and the table allows them", checkDependencies],
  ["a package's build writes only that package", checkBuilds],
  ["every package has a README, and tests run its examples", checkReadmes],
])("%s", (_, check) => {
  expect(check(repository)).toEqual([]);
});

test("one source decides whether a key is current, confirmed or former", () => {
  const decides = /\bstanding(: | = )[^;=\n]*"(current|confirmed|former)"/;
  const files = [...repository].filter(([file, text]) => isSource(file) && decides.test(text));
  expect(files.map(([file]) => file)).toEqual(["packages/verify/src/standing.ts"]);
});
