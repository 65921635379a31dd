/** Eight processes share a folder. `processes.long.test.ts` has the simplest such case. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { cutPowerAtEachStep, expectCrowdLosesNothing, runCrowd } from "./processes/crowd.js";
import { LINUX, WITH_POWER_CUTS } from "./processes/system.js";
import { all, opened } from "./support.js";

test("eight processes lose no write and no checkpoint, if the power fails at any step of one", () =>
  expectCrowdLosesNothing(WITH_POWER_CUTS, cutPowerAtEachStep));

test("eight processes append each event once and leave no gap, while the holder is killed", async () => {
  const worker = fileURLToPath(new URL("processes/appender.mjs", import.meta.url));
  const { folder, steps, faults } = await runCrowd({ ...LINUX, worker }, async ({ untilHolder, replace }) => {
    for (let kills = 0; kills < 8; kills++) await replace(await untilHolder());
    await untilHolder();
    return 8;
  });
  const ledger = await opened(folder);
  const events = await all(ledger.events());
  const byKey = new Map(events.map(({ key, txId, caller, value }) => [key, { key, txId, caller, count: value }]));
  const confirmed = steps.filter(({ key }) => key !== undefined);
  expect(confirmed.length).toBeGreaterThan(20);
  expect(confirmed.map(({ key }) => byKey.get(key))).toEqual(confirmed);
  expect(new Set(events.map(({ caller, value }) => `${caller} ${value}`)).size).toBe(events.length);
  expect(await all(ledger.list())).toHaveLength(events.length);
  for (const prefix of ["", "acme/"]) {
    const numbers = events.flatMap(({ key }) => (key.slice(0, -10) === prefix ? Number(key.slice(-10)) : []));
    expect(numbers).toEqual(numbers.map((_, at) => at + 1));
  }
  process.stdout.write(`${confirmed.length} confirmed events of ${events.length}, ${faults} kills\n`);
});
