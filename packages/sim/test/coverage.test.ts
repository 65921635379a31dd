/**
 * The tables of docs/spec/consensus.md §16.1 and §16.2 name all planted faults of that section,
 * and only scenarios that exist.
 */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { FAULTS } from "./mutants/faults.js";

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const spec = readFileSync(at("../../../docs/spec/consensus.md"), "utf8");
const text = spec.slice(spec.indexOf("### 16.1 "));
const tables = text.slice(0, text.indexOf("## 17. "));
const scenarios = readdirSync(at("../../consensus/scenarios"));
const faults = FAULTS.map(({ name }) => name);
/** The names between backticks in each row of the tables. */
const rows = tables.split("\n").flatMap((line) => {
  const [, row = "", ...cells] = line.split("|").map((cell) => cell.trim());
  return /^(B?\d+'?)$/.test(row)
    ? [{ row, names: [...cells.join(" ").matchAll(/`([^`]+)`/g)].map(([, name = ""]) => name) }]
    : [];
});

test("every row has a planted fault and a scenario", () => {
  expect(rows).toHaveLength(16 + 18);
  for (const { row, names } of rows) {
    expect([row, names.some((name) => faults.includes(name))]).toEqual([row, true]);
    expect([row, names.some((name) => scenarios.includes(name))]).toEqual([row, true]);
  }
});

test("all scenarios in the tables exist", () => {
  const named = [...text.matchAll(/`([a-z0-9]+(?:_[a-z0-9]+)+)`/g)].map(([, name]) => name);
  expect(named.filter((name = "") => !scenarios.includes(name))).toEqual([]);
});

test("the tables contain all planted faults", () => {
  const named = new Set(rows.flatMap(({ names }) => names));
  expect(faults.filter((name) => /^[BT]\d/.test(name) && !named.has(name))).toEqual([]);
});
