import { expect, test } from "vitest";
import { checkLines, statusLines } from "./read.js";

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

test("a status does not call the person omitted, because each event names it", () => {
  const columns = { logged: ["id"], omit: ["email", "pin"], undecided: [], person: "email", kindBy: "guess" };
  const status = { log: "shop", waiting: 0, holds: [], tables: [{ table: "public.a", state: "watched", ...columns }] };
  expect(statusLines(status as never).at(-1)).toBe(
    '  public.a: watched, person email, logs id, despite "omit" logs as the person email, omits pin',
  );
});
