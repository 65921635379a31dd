/**
 * Runs the scheduled transactions of an application, and removes entries that have ended. Only the
 * primary does so.
 *
 * The transaction that carries out a run also writes when the next one is due. So each run happens
 * once, whichever node leads. If it is rolled back, the next primary runs it again.
 */

import type { Store } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import { atOnce } from "../../../app/at-once.js";
import { beginWithEnds, nextEndMs, removeEnded } from "../../../app/expiry.js";
import { applicationWrites } from "../../../app/own-writes.js";
import { Random } from "../../../app/random.js";
import { type Scheduled, scheduledRuns } from "../../../app/schedule.js";
import { failureText } from "../../../base/errors.js";
import { withThrown } from "../../../base/thrown.js";
import type { Duty } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";

/**
 * A run that is due too late is planned anew, because the clock or `everyMs` was larger when it was
 * planned. But after a small step back of the clock, that would repeat the last run. So a run may
 * be late by one more period, and by this many ms at least.
 */
const STEP_BACK_MS = 60_000;

export function schedule({ config: { app, suite }, outputs, execution }: NodeParts): Duty {
  const all = Object.entries(app.scheduled);
  const random = new Random(suite);
  // A clock that is ahead would end entries too early.
  const duty = { needsClock: true, dueAt: 0, take };

  function take(store: Store, now: number): WriteSet {
    duty.dueAt = nextEndMs(store);
    if (duty.dueAt <= now) return removeEnded(store, now);
    if (execution.fitness.in(store.read("latest")) !== "fits") return [];
    for (const [name, scheduled] of all) {
      const dueMs = store.read("latest").map(scheduledRuns).get(name)?.dueMs;
      const latestMs = now + scheduled.everyMs + Math.max(scheduled.everyMs, STEP_BACK_MS);
      if (dueMs === undefined || dueMs <= now || dueMs > latestMs) {
        duty.dueAt = now;
        return runAndPlan(name, scheduled, store, now, dueMs !== undefined && dueMs <= now);
      }
      duty.dueAt = Math.min(duty.dueAt, dueMs);
    }
    return [];
  }

  /** @param isDue - False when only the next run is to be planned. */
  function runAndPlan(name: string, { everyMs, run }: Scheduled, store: Store, now: number, isDue: boolean): WriteSet {
    const next = { dueMs: (Math.floor(now / everyMs) + 1) * everyMs };
    const tx = beginWithEnds(store);
    try {
      if (isDue) atOnce(run(tx, { now, random }));
      tx.map(scheduledRuns).put(name, next);
      return applicationWrites(tx, store.read("latest"), undefined);
    } catch (error) {
      const failure = failureText(error);
      outputs.observe?.(withThrown(error, { type: "application-failed", what: `scheduled "${name}"`, why: failure }));
      const failed = store.begin();
      failed.map(scheduledRuns).put(name, { ...next, failure });
      return failed.writeSet();
    }
  }

  return duty;
}
