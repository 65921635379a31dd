/** Keeps the triggers in step with the tables, and the log in step with their rows. */
import { setTimeout as delay } from "node:timers/promises";
import { errorCode } from "@sealane/wire";
import type { OpenLog } from "./log.js";

export const LOCK_NOT_AVAILABLE = "55P03";
/** Another relay or a migration may hold a table. */
export const BUSY_MS = 200;

/**
 * Mends each table in a transaction of its own. A table that is locked stays as it is, and `check`
 * names it. One table that fails does not keep the others from their turn.
 */
export async function mend({ query, signal }: OpenLog, tries = 1): Promise<void> {
  const failures: unknown[] = [];
  // A new table can have children of its own.
  for (const done = new Set<string>(); ; ) {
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
  const { query, slowQuery, signal } = log;
  const due = await query<{ id: number; name: string }>(
    "select id, settings->>'table' as name from tables where ended is null and settled < revision order by id",
  );
  const failures: unknown[] = [];
  for (const { id, name } of due) {
    for (let waitedMs = 0; waitedMs <= patienceMs; ) {
      signal.throwIfAborted();
      const [step] = await slowQuery<{ settle: string }>("select settle($1::int)", id).catch((error: unknown) => {
        failures.push(error);
        return [];
      });
      if (step?.settle === "more") onStep?.(name);
      else if (step?.settle !== "busy" && step?.settle !== "stale") break;
      else {
        waitedMs += BUSY_MS;
        await (step.settle === "stale" ? mend(log) : undefined);
        await delay(BUSY_MS, undefined, { signal });
      }
    }
  }
  if (failures.length > 0) throw failures[0];
}
