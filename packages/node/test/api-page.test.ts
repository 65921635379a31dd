/** `docs/reference/api.md` agrees with the tables from which a node answers. */
import { readFileSync } from "node:fs";
import { ERROR_CODES } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { recordsApp } from "../src/app/records-app.js";
import { RequestError } from "../src/base/errors.js";
import { HOST_ROUTES, type Right, SERVICE_ROUTES } from "../src/base/rights.js";
import { nameOf } from "../src/base/routing.js";

const page = readFileSync(new URL("../../../docs/reference/api.md", import.meta.url), "utf8");

/** The rows of a section's tables, by the code in their first cell. */
function rowsOf(heading: string): readonly (readonly string[])[] {
  const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const rows = Array.from(section.matchAll(/^\| `(.+?)` +\|(.*)\|$/gm));
  return rows.map(([, name = "", cells = ""]) => [name, ...cells.split("|").map((cell) => cell.trim())]);
}

test("the page has every route of a node, with who may use it", () => {
  const rights = Object.entries<Right>({ ...HOST_ROUTES, ...SERVICE_ROUTES });
  const shown = rowsOf("Routes of every node").map(([route, sender]) => [route, sender]);
  expect(shown.sort()).toEqual(rights.map(([route, { sender }]) => [route, sender]).sort());
});

test("the page has every route of the records application", () => {
  const shown = rowsOf("Records").map(([route]) => route);
  expect(shown.sort()).toEqual(recordsApp.routes.map(nameOf).sort());
});

test("the page has every error code, with its status and whether to retry", () => {
  const errors = ERROR_CODES.map((code) => new RequestError(code, ""));
  const real = errors.map(({ code, status, answer }) => [code, `${status}${answer.error.retryable ? ", retry" : ""}`]);
  const shown = rowsOf("Errors").map(([code, status]) => [code, status]);
  expect(shown.sort()).toEqual(real.sort());
});
