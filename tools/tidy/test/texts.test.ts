/** Comments and documents keep their promises to the reader. */
import { existsSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { checkCitations, checkLinks, checkWidth } from "../src/checks/check-texts.js";
import { readRepository } from "../src/checks/repository.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const repository = readRepository(root);

test("every section that is cited exists, and is cited with the name of its text", () => {
  expect(checkCitations(repository)).toEqual([]);
});

test("every link and path that a text names exists", () => {
  expect(checkLinks(repository, (name) => existsSync(path.join(root, name)))).toEqual([]);
});

test("comments and prose are at most 100 columns wide", () => {
  expect(checkWidth(repository)).toEqual([]);
});
