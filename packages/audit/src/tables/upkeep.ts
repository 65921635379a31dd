/** Keeps the triggers in step with the tables, and the log in step with their rows. */

import { setTimeout as delay } from "node:timers/promises";
import { errorCode } from "@sealane/wire";
import type { OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import { type Step, stepsOf } from "./steps.js";

export const LOCK_NOT_AVAILABLE = "55P03";
/** Another relay or a migration may hold a table. */
const BUSY_MS = 200;
/** A comparison is given up if some rows without a key have not rested in this many passes. */
const PASSES_MAX = 6;
/** The next call sweeps the rest. */
const SWEEP_STEPS_MAX = 100;

/**
 * Repairs each table in a transaction of its own. A table that is locked stays as it is, and
 * `check` names it. One table that fails does not keep the others from their turn.
 */
export async function mend({ query, signal }: OpenLog, tries = 1): Promise<void> {
  const failures: unknown[] = [];
  // A new table can have children of its own.
  for (const done = new Set<string>(); ;) {
    const chores = await query<{ which: number | null; rel: string | null }>("select * from find_chores()");
    const fresh = chores.filter((chore) => !done.has(JSON.stringify(chore)));
    if (fresh.length === 0) break;
    for (const chore of fresh) {
      signal.throwIfAborted();
      done.add(JSON.stringify(chore));
      await query("select do_chore($1::int, $2::oid, $3::int)", chore.which, chore.rel, tries).catch(
        (error: unknown) => {
          if (errorCode(error) !== LOCK_NOT_AVAILABLE) failures.push(error);
        },
      );
    }
  }
  if (failures.length > 0) throw failures[0];
}

/**
 * Records the rows that the log lacks: all of a new table, and those that a migration has changed.
 * @param patienceMs - How long to wait for a table that somebody else holds.
 */
export async function settle(log: OpenLog, patienceMs: number, onStep?: (table: string) => void): Promise<void> {
  const { query } = log;
  const due = await query<{ id: number; name: string }>(
    "select id, settings->>'table' as name from tables where ended is null and settled < revision order by id",
  );
  const failures: unknown[] = [];
  for (const { id, name } of due) {
    try {
      for await (const { outcome } of patiently(log, patienceMs, stepsOf(log, "settle($1::int) as outcome", id)))
        if (outcome !== "done") onStep?.(name);
    } catch (error) {
      log.signal.throwIfAborted();
      failures.push(error);
    }
  }
  if (failures.length > 0) throw failures[0];
  if (!(await isMigrated(query))) return;
  let steps = 0;
  for await (const _ of stepsOf(log, "sweep_step()")) if (++steps === SWEEP_STEPS_MAX) break;
}

/**
 * Yields the steps of a comparison that make progress, and waits or repairs between the others. It
 * ends early if the table cannot be read, or once it has waited for `patienceMs`.
 */
export async function* patiently<Row extends Step>(
  log: OpenLog,
  patienceMs: number,
  steps: AsyncIterable<Row>,
): AsyncGenerator<Row, void> {
  let [waitedMs, passes] = [0, 1];
  for await (const step of steps) {
    const { outcome } = step;
    if (outcome === "unreadable" || (outcome === "again" && ++passes > PASSES_MAX)) return;
    if (outcome === "more" || outcome === "again" || outcome === "done") {
      yield step;
      continue;
    }
    if (outcome === "stale") await mend(log);
    if (outcome === "unsettled") await settle(log, 0);
    waitedMs += BUSY_MS;
    if (waitedMs > patienceMs) return;
    await delay(BUSY_MS, undefined, { signal: log.signal });
  }
}
