/**
 * Runs the migrations of the application on the primary, one transaction in each turn. Until the
 * last one is complete, the node runs nothing else of the application.
 */

import type { Reader, Store } from "@sealane/kv";
import { lastTime } from "@sealane/ledger/append";
import type { WriteSet } from "@sealane/wire";
import { migrationCaller, type UpgradeState } from "@sealane/wire/api";
import { EVENTS_TABLE } from "@sealane/wire/internal";
import { beginWithEnds } from "../../../app/expiry.js";
import { recordRun } from "../../../app/migration-runs.js";
import { migrateOn, migrationProgress } from "../../../app/migrations.js";
import { applicationWrites } from "../../../app/own-writes.js";
import { Random } from "../../../app/random.js";
import { withoutEvents } from "../../../app/records/event-rule.js";
import { records } from "../../../app/records/stored.js";
import { failureText } from "../../../base/errors.js";
import { formatsIn } from "../../../base/tables.js";
import { withThrown } from "../../../base/thrown.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_WITH_MIGRATIONS } from "../../state/formats.js";

export type Migrator = ReturnType<typeof migratorOf>;

export function migratorOf({ config: { app, suite, development }, outputs, execution: { fitness } }: NodeParts) {
  const random = new Random(suite);
  /**
   * Why the next migration failed on this primary. It would fail again, so the node tries it only
   * when it becomes primary again.
   */
  let failure: string | undefined;
  /** Whether the next turn may have more to do. */
  let isBusy = false;

  function handleNoPrimary(): void {
    failure = undefined;
    isBusy = false;
  }

  /** Whether this node could run the application as primary, if need be after migrations. */
  function canRun(latest: Reader): boolean {
    const fit = fitness.in(latest);
    if (fit !== "ahead") return fit === "fits";
    return failure === undefined && formatsIn(latest) >= FORMATS_WITH_MIGRATIONS;
  }

  /** @returns the writes of the next transaction; empty when nothing is left to migrate. */
  function take(store: Store, now: number): WriteSet {
    const latest = store.read("latest");
    isBusy = fitness.in(latest) === "ahead" && canRun(latest);
    const next = isBusy ? app.migrations[migrationProgress(latest).done.length] : undefined;
    if (next === undefined) return [];
    const tx = beginWithEnds(store);
    try {
      migrateOn(tx, next, { now, random });
      const time = Math.max(Math.floor(now), lastTime(latest) ?? 0);
      recordRun(tx, latest, { first: store.lastSeqno + 1, time });
      let skipped = 0;
      const writeSet = applicationWrites(tx, latest, migrationCaller(next.name), (all) => {
        const rest = withoutEvents(all, latest);
        skipped = next.before?.name === records.name ? latest.size(EVENTS_TABLE) : rest.skipped;
        return rest.writeSet;
      });
      if (migrationProgress(tx).current === undefined)
        outputs.observe?.({ type: "migration", name: next.name, ...(skipped > 0 && { skippedEvents: skipped }) });
      return writeSet;
    } catch (error) {
      isBusy = false;
      failure = failureText(error);
      outputs.observe?.(withThrown(error, { type: "migration", name: next.name, failure }));
      return [];
    }
  }

  /**
   * A migration is done only when it is committed. Before that, a stop or an election undoes it.
   */
  function state(store: Store): UpgradeState["application"] {
    const migrations = migrationProgress(store.read("committed")).done.length;
    const { done, current } = migrationProgress(store.read("latest"));
    if (failure === undefined) return { migrations, current: done[migrations] ?? current?.name ?? null, failure: null };
    // The failure may quote data, and strangers can read this answer.
    const why = development ? failure : "see the log of the primary";
    return { migrations, current: app.migrations[done.length]?.name ?? null, failure: why };
  }

  return {
    take,
    state,
    canRun,
    handleNoPrimary,
    fitness,
    get dueAt(): number {
      return isBusy ? 0 : Number.POSITIVE_INFINITY;
    },
  };
}
