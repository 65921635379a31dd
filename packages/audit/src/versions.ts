/** Finds the events that hold the rows of a table at some moment (docs/spec/audit-log.md §3). */
import { randomUUID } from "node:crypto";
import type { OpenLog } from "./log.js";
import { isMigrated } from "./status.js";
import { stepsOf } from "./steps.js";

const IN_STEPS = "versions_step($1::int, $2::bigint, $3)";
const OF_VERSION_2 = "(select 'done' as outcome, array(select versions($1::int, $2::bigint)) as numbers) as step";

export interface Versions {
  has(number: number): boolean;
}

/** The events that hold the rows after the event `last`. It takes one bit for each event. */
export async function versionsOf(log: OpenLog, tableId: number, last: number): Promise<Versions> {
  const bits = new Uint8Array(Math.floor(last / 8) + 1);
  const byteOf = (number: number) => bits[Math.floor(number / 8)] ?? 0;
  const call = (await isMigrated(log.query)) ? IN_STEPS : OF_VERSION_2;
  for await (const { numbers } of stepsOf<{ numbers: number[] | null }>(log, call, tableId, last, randomUUID()))
    for (const number of numbers ?? []) bits[Math.floor(number / 8)] = byteOf(number) | (1 << (number % 8));
  return { has: (number) => (byteOf(number) & (1 << (number % 8))) !== 0 };
}
