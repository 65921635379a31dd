/** Every test runs, in the tier that its file's name says. */
import { fileURLToPath } from "node:url";
import { pathOf, SLOW_FILES } from "@sealane/test-support/times";
import { expect, onTestFinished, test } from "vitest";
import { createVitest } from "vitest/node";
import { checkTestSettings, checkTiers } from "../src/checks/check-tests.js";
import { readRepository } from "../src/checks/repository.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const repository = readRepository(root, /\.([cm]?[jt]sx?|json)$/);

test("every test file is in one tier", async () => {
  const vitest = await createVitest("test", { root, watch: false });
  onTestFinished(() => vitest.close());
  const files = await vitest.globTestSpecifications();
  const listed = new Map(files.map((file) => [pathOf(file), file.project.name]));
  expect(listed.size).toBe(files.length);
  expect(checkTiers(repository, listed)).toEqual([]);
});

test("no test asks the environment how thorough it should be", () => {
  expect(checkTestSettings(repository)).toEqual([]);
});

test("the list of slow files names only files that exist", () => {
  expect([...SLOW_FILES.keys()].filter((file) => !repository.has(file))).toEqual([]);
});
