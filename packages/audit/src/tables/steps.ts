/** Repeats a statement that does one bounded step of a long work (sql/stepping.ts). */
import { errorCode } from "@sealane/wire";
import type { OpenLog } from "../log.js";
import { STEP_MAX, STEP_SETTING } from "../sql/stepping.js";

/** `statement_timeout` has this code. */
export const QUERY_CANCELED = "57014";
const SHRINK_FACTOR = 4;
/** After this many steps that have succeeded, the size doubles. */
const GROW_AFTER_STEPS = 8;

export interface Step {
  readonly outcome: "more" | "again" | "done" | "busy" | "stale" | "unsettled" | "unreadable";
}

/**
 * Yields the result of each step with its size, up to the one that is `done`. A step that is
 * cancelled or has to yield loses only its own work, and the next one is smaller.
 * @param call - A call of a function that has the column `outcome`.
 */
export async function* stepsOf<Row>(
  { slowQuery, signal }: OpenLog,
  call: string,
  ...values: unknown[]
): AsyncGenerator<Row & Step & { readonly size: number }, void> {
  for (let [size, successes] = [STEP_MAX, 0]; ;) {
    signal.throwIfAborted();
    // A condition without a column is evaluated before the call.
    const sql = `select * from ${call} where (select set_config('${STEP_SETTING}',
      least(${size}, nullif(current_setting('${STEP_SETTING}', true), '')::int)::text, true)) is not null`;
    const [row] = await slowQuery<Row & Step>(sql, ...values).catch((error: unknown) => {
      if (errorCode(error) !== QUERY_CANCELED || size === 1) throw error;
      return [];
    });
    if (row !== undefined) yield { ...row, size };
    if (row?.outcome === "done") return;
    if (row === undefined) [size, successes] = [Math.ceil(size / SHRINK_FACTOR), 0];
    else if (row.outcome === "busy") size = Math.min(size, STEP_MAX / SHRINK_FACTOR);
    else if (++successes % GROW_AFTER_STEPS === 0) size = Math.min(2 * size, STEP_MAX);
  }
}
