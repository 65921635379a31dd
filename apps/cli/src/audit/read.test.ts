import { expect, test } from "vitest";
import { checkLines } from "./read.js";

test("a check says how much it has read", () => {
  const report = { events: 900, erased: 2, problems: 0, findings: [] };
  expect(checkLines(report)).toEqual(["0 problems, 900 events in the ledger, 2 erased"]);
  expect(checkLines({ ...report, uncompared: [{ table: "public.a", rows: 1 }] })).toEqual([
    "0 problems in the part that was checked, 900 events in the ledger, 2 erased",
    "not compared: 1 row of public.a, whose values are erased in the log",
  ]);
  const partial = { events: 40, newEvents: 10, tables: ["public.a"], restCheckedSince: "2026-01-02T00:00:00.000Z" };
  expect(checkLines({ ...report, partial })).toEqual([
    "0 problems in the part that was checked",
    "checked now: 40 of 900 events in the ledger, 10 new, 2 erased",
    "not compared whole: public.a",
    "The database says that the rest was checked at 2026-01-02T00:00:00.000Z or later.",
  ]);
});
