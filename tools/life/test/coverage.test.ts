import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { gapsIn, TASK_PAGES } from "../src/coverage.js";
import { readTable, specification } from "../src/table.js";

const page = (name) => readFileSync(new URL(`../../../docs/${name}`, import.meta.url), "utf8");
const pages = {
  guarantees: page("guarantees.md"),
  specification: specification(),
  operations: Object.fromEntries(TASK_PAGES.map((name) => [name, page(name)])),
};
const edited = (name, find, replace) => ({ ...pages, [name]: pages[name].replace(find, replace) });

test("every task of the manual and every promise is in the table and in the test, or has an exception", () => {
  expect(gapsIn(pages)).toEqual([]);
});

test("a new task of the manual is noticed", () => {
  const operations = { ...pages.operations, "disasters.md": `${pages.operations["disasters.md"]}\n## Erase a key\n` };
  expect(gapsIn({ ...pages, operations })).toEqual(['The task "Erase a key" needs a row, or an exception.']);
});

test("a new promise is noticed", () => {
  expect(gapsIn(edited("guarantees", "- **Damage is", "- **Writes are fast.** They are.\n- **Damage is"))).toEqual([
    'The promise "Writes are fast" needs a column, or an exception.',
  ]);
});

test("a row or a column that the test does not know is noticed", () => {
  expect(gapsIn(edited("specification", "| [spare]", "| [standby]"))).toEqual([
    'The row "standby" needs an operation.',
    'The operation "spare" needs a row.',
  ]);
  expect(gapsIn(edited("specification", "| witnesses |", "| notaries |"))).toContain(
    'The column "notaries" needs a check.',
  );
});

test("a cell with an unknown word is refused", () => {
  expect(() => readTable(edited("specification", "| holds |", "| mostly |").specification)).toThrow(
    'a cell says "mostly"',
  );
});
