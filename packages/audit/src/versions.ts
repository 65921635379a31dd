/** Finds the events that hold the rows of a table at some moment (docs/spec/audit-log.md §3). */
import type { OpenLog } from "./log.js";

const WORD_BITS = 32;

export interface Versions {
  has(number: number): boolean;
}

/** The events that hold the rows after the event `last`. It takes one bit for each event. */
export async function versionsOf({ slowQuery }: OpenLog, tableId: number, last: number): Promise<Versions> {
  const words = new Int32Array(Math.floor(last / WORD_BITS) + 1);
  const found = await slowQuery<{ at: number; bits: number }>(
    `select n / ${WORD_BITS} as at, bit_or(1 << (n % ${WORD_BITS})::int) as bits from versions($1::int, $2::bigint) as n group by 1`,
    tableId,
    last,
  );
  for (const { at, bits } of found) words[at] = bits;
  return { has: (number) => ((words[Math.floor(number / WORD_BITS)] ?? 0) & (1 << (number % WORD_BITS))) !== 0 };
}
