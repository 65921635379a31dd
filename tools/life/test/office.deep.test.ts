/** Simulates a year of hourly time stamps. Old copies of the ledger must not pass. */
import { expect, test } from "vitest";
import { expectGoodOffice } from "./office.js";

test("a year with a time stamp in each working hour passes, and no old copy does", { timeout: 1_800_000 }, async () => {
  const tasks = { 45: "archive", 100: "new key", 136: "archive", 164: "restore", 290: "archive" } as const;
  const plan = { seed: 2, months: 12, daysPerMonth: 31, tasks, quietMonth: 7, copies: [10, 60, 170] };
  expect(await expectGoodOffice(plan)).toBeGreaterThan(52 * 5 * 9);
});
