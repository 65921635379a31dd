import { test } from "vitest";
import { expectGoodOffice } from "./office.js";

test("the files of an office have their true delays, and those of an old copy betray it", async () => {
  const tasks = { 2: "archive", 3: "new key", 9: "restore" } as const;
  await expectGoodOffice({ seed: 1, months: 3, daysPerMonth: 4, tasks, quietMonth: 1, copies: [2] });
});
