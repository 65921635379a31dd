import { CsvCells } from "@sealane/wire";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { expect, test } from "vitest";

const texts = fc.string({ unit: fc.constantFrom(...`=+-@＝'";, \t\n\u00a0\u200ba1`), maxLength: 8 });
const read = (line: string): string => parse(`x,${line}\n`)[0]?.[1] ?? "";

test("no cell is a formula, whichever delimiter a spreadsheet expects, and the guard can be undone", async () => {
  const law = (text: string): void => {
    const cells = new CsvCells();
    const cell = read(cells.text(text));
    if (cell !== text || !/^-[\d]+$/.test(text)) {
      for (const part of cell.split(/[;\t\n]/)) expect(part).not.toMatch(/^[\s\u200b"]*[=+\-@＝]/);
    }
    expect(cell).not.toMatch(/^[\t\n]/);
    expect(cell.replace(/(^|[;\t\n])'/g, "$1")).toBe(text);
    expect(cells.guarded).toBe(cell === text ? 0 : 1);
  };
  await fc.assert(fc.property(texts, law), { seed: 1, numRuns: 1_000 });
});

test("a cell with JSON keeps its value, and has no formula after a semicolon", async () => {
  const law = (text: string): void => {
    const cell = read(new CsvCells().json(JSON.stringify(text)));
    expect(JSON.parse(cell)).toBe(text);
    expect(cell).not.toMatch(/;[\s"]*[=+\-@]/);
  };
  await fc.assert(fc.property(texts, law), { seed: 1, numRuns: 500 });
});

test("a number stays a number, and a control character is escaped and counted", () => {
  const cells = new CsvCells();
  expect(["-12.5e3", "-1+1", "\r=1", "\u001b[2J"].map((text) => cells.text(text))).toEqual([
    "-12.5e3",
    "'-1+1",
    "\\u000d=1",
    "\\u001b[2J",
  ]);
  expect(cells).toMatchObject({ guarded: 1, escaped: 2 });
});
