/** What the rows of the auditor's page say, without a browser. */
import { expect, test } from "vitest";
import { servicePem } from "../../ledger/test/fixture.js";
import { StampedLedger } from "../../ledger/test/stamped.js";
import { csvOf } from "../src/page/audit/csv.js";
import { decide } from "../src/page/audit/decide.js";
import { search } from "../src/page/audit/rows.js";
import { Zone } from "../src/page/audit/time.js";
import { APRIL, fileOf, MARCH } from "./exports.js";

function reportOf(...writes: [records: Record<string, string>, caller?: string][]) {
  const ledger = Object.assign(new StampedLedger(), { now: MARCH });
  for (const [records, caller] of writes) ledger.tick().write({ records }, caller);
  ledger.now = APRIL;
  return decide(fileOf(ledger.tick().pages("records", MARCH, APRIL)), { carried: servicePem });
}
const was = (text: string) => ({ mark: "was", text, isPast: true });

test("a name that a program gave differs from that of a user, and the verdict says so", async () => {
  const { table, parts, result } = await reportOf([{ 1: "1" }, "ada"], [{ 2: "1" }, "ada (program's word)"]);
  expect(table.rows.map((row) => row[1])).toEqual(["ada", { mark: "unverified", text: "ada" }]);
  expect(csvOf(table).at(-1)).toContain("ada (program's word)");
  const warning = { sign: "!", text: expect.stringContaining("Nothing has checked those names") };
  expect(parts).toContainEqual(warning);
  expect(result).toBe("proven");
  expect((await reportOf([{ 1: "1" }, "ada"])).parts).not.toContainEqual(warning);
});

test("a name shows the user who has vouched for it, and no other name can imitate that", async () => {
  const callers = ["ada via web%201  (program's word)", "ada via web (program's word)"];
  const { table } = await reportOf([{ 1: "1" }, callers[0]], [{ 2: "1" }, callers[1]]);
  expect(table.rows.map((row) => row[1])).toEqual([
    [
      { mark: "unverified", text: "ada" },
      { mark: "via", text: "web 1" },
    ],
    { mark: "unverified", text: "ada via web" },
  ]);
});

test("an object shows the number that it replaced, and a new member is marked, but not in the CSV", async () => {
  const { table } = await reportOf([{ a: "900" }], [{ a: '{"eur":950}' }], [{ a: '{"eur":950,"paid":true}' }]);
  expect(table.rows.slice(1).map((row) => row.slice(3, -1))).toEqual([
    ["950", "", [was("900")]],
    ["950", ["true", { mark: "new", text: "", isPast: true }], []],
  ]);
  expect(csvOf(table).slice(-2).join()).not.toMatch(/was|new|900/);
});

test("nested members get paths that no name can imitate, and no number is rounded", async () => {
  const large = '[{"n":12345678901234567890}]';
  const value = (n: number) => `{"a":{"b":${n}},"a › b":"7","c":[{"d":1.5}],"e":${large},"f":"{\\"g\\":1}","h":{}}`;
  const { table } = await reportOf([{ a: "900" }], [{ a: value(1) }], [{ a: value(2) }]);
  expect(table.fieldsOf(table.rows[1])[0]).toEqual({ name: undefined, cell: [was("900")] });
  expect(table.fieldsOf(table.rows[2]).map(({ name, cell }) => [name, cell])).toEqual([
    ["a › b", ["2", was("1")]],
    ['"a › b"', '"7"'],
    ["c #1 › d", "1.5"],
    ["e", large],
    ["f", '"{\\"g\\":1}"'],
    ["h", "{}"],
  ]);
});

test("each of twelve fields has its column in the CSV, and the page shows them as a block", async () => {
  const value = { ...Object.fromEntries([..."abcdefghijk"].map((name) => [name, 1])), total: 112504.5 };
  const { table } = await reportOf([{ a: JSON.stringify(value) }]);
  const [, heads, cells] = csvOf(table).map((line) => line.replaceAll('"', "").split(","));
  expect(cells[heads.indexOf("value.total")]).toBe("112504.5");
  expect(table.fieldsOf(table.rows[0])).toHaveLength(12);
});

test("the search finds what the page shows, in either form of an accent", async () => {
  const value = { city: "İstanbul", lines: [{ item: "Café".normalize("NFD") }] };
  const { table } = await reportOf([{ a: JSON.stringify(value), b: '{"city":"Kiel"}' }]);
  for (const query of ["Café", "istanbul", "lines #1 › item", "lines"])
    expect(search(table.rows, query, table.labels), query).toEqual([table.rows[0]]);
});

test("a period names its last day only if it has all of that day", () => {
  const periodText = (since, until) => new Zone().period(since, until);
  expect(periodText(MARCH, APRIL)).toBe("2026-03-01 through 2026-03-31 (UTC)");
  expect(periodText(MARCH + 1, APRIL)).toBe("2026-03-01 00:00:00.001 through 2026-03-31 (UTC)");
  expect(periodText(0, APRIL + 1)).toBe("From the beginning until 2026-04-01 00:00:00.001 (UTC)");
});

test("a zone moves the days of a period, and each time shows its offset", () => {
  const berlin = new Zone("Europe/Berlin");
  const [december, january] = ["2026-11-30T23:00Z", "2026-12-31T23:00Z"].map(Date.parse);
  expect(berlin.period(december, january)).toBe("2026-12-01 through 2026-12-31 (Europe/Berlin)");
  // The clocks go back between these two.
  expect(["2026-10-25T00:30Z", "2026-10-25T01:30Z"].map((time) => berlin.iso(Date.parse(time)))).toEqual([
    "2026-10-25T02:30:00.000+02:00",
    "2026-10-25T02:30:00.000+01:00",
  ]);
  expect(new Zone("America/St_Johns").moment(january + 1)).toBe("2026-12-31 19:30:00.001 (America/St_Johns)");
  expect(new Zone("Mars/Olympus").moment(january)).toBe("2026-12-31 23:00:00 (UTC)");
});

test("the CSV names hidden characters as the page does, and no text can imitate that", async () => {
  const { table } = await reportOf([
    { "a\u200b": '{"n\u00a0":"p\u0430y"}', "a<U+200B>": "1" },
    "ada\u00ad (program's word)",
  ]);
  const [, heads, imitation, hidden] = csvOf(table);
  expect(heads).toContain("value.n<U+00A0>");
  expect(hidden).toContain(`"ada<U+00AD> (program's word)",a<U+200B>,p<U+0430>y,`);
  expect(imitation).toContain(",a<U+003C>U+200B>,");
});
