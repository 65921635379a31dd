/** Finds the events that hold the rows of a table at some moment (docs/spec/audit-log.md §3). */

import { randomUUID } from "node:crypto";
import type { OpenLog } from "./log.js";
import { isMigrated } from "./migrated.js";
import { stepsOf } from "./steps.js";

const IN_STEPS = "versions_step($1::int, $2::bigint, $3)";
const OF_VERSION_2 = "(select 'done' as outcome, array(select versions($1::int, $2::bigint)) as numbers) as step";

/** A set of numbers of events, with one bit for each. It answers only for those up to `last`. */
export class Versions {
  readonly #bits: Uint8Array;

  constructor(last: number) {
    this.#bits = new Uint8Array(Math.floor(last / 8) + 1);
  }

  add(number: number): void {
    const at = Math.floor(number / 8);
    this.#bits[at] = (this.#bits[at] ?? 0) | (1 << (number % 8));
  }

  has(number: number): boolean {
    return ((this.#bits[Math.floor(number / 8)] ?? 0) & (1 << (number % 8))) !== 0;
  }
}

/** Adds the events that hold the rows after the event `last` to `found`, and returns that. */
export async function versionsOf(
  log: OpenLog,
  tableId: number,
  last: number,
  found = new Versions(last),
): Promise<Versions> {
  const call = (await isMigrated(log.query)) ? IN_STEPS : OF_VERSION_2;
  for await (const { numbers } of stepsOf<{ numbers: number[] | null }>(log, call, tableId, last, randomUUID()))
    for (const number of numbers ?? []) found.add(number);
  return found;
}
