/** The part of `check` that compares tables with their events: each whole, or a slice of it. */

import { randomUUID } from "node:crypto";
import { rowsIn } from "../events/event.js";
import type { OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import { tablesOf } from "../tables/status.js";
import { stepsOf } from "../tables/steps.js";
import { patiently } from "../tables/upkeep.js";
import type { Bookmark } from "./bookmark.js";
import { FINDINGS_MAX, type Findings } from "./findings.js";

const PATIENCE_MS = 10_000;
const IN_STEPS = `differences_step($1::int, $2, ${FINDINGS_MAX})`;
const OF_VERSION_2 = `(
  select coalesce(min(how) filter (where layout is null), 'done') as outcome, coalesce(max(total), 0) as total,
    json_agg(d) as listed, now() as began from differences($1::int, ${FINDINGS_MAX}) as d) as step`;

interface Difference {
  readonly how: "changed" | "added" | "removed";
  readonly vals: readonly (string | null)[];
  readonly layout: string;
}

interface Comparison {
  readonly total: number;
  readonly listed: readonly Difference[] | null;
  readonly began: string;
  readonly uncompared?: number | null;
}

/**
 * @param last - A table that it lacks is compared whole.
 * @param budget - Each other one takes steps of this total size.
 * @returns The next `last`, the tables that it has compared only in part, and their erased rows.
 */
export async function checkTables(log: OpenLog, findings: Findings, last: Bookmark["tables"], budget: number) {
  const tables: Record<string, number> = {};
  const inPart: string[] = [];
  const uncompared: { table: string; rows: number }[] = [];
  const call = (await isMigrated(log.query)) ? IN_STEPS : OF_VERSION_2;
  for (const { id, table, state, isUnerasable } of await tablesOf(log.query)) {
    if (isUnerasable) findings.add({ problem: "unerasable", table });
    if (state === "unwatched") findings.add({ problem: "unwatched", table });
    if (id === null || state === "unwatched" || state === "detached" || state === "dropped") continue;
    const hasGap = state === "gap" || findings.open.get("gap")?.tables.has(id) === true;
    const checkedAt = hasGap ? undefined : last[id];
    const slice = checkedAt === undefined ? undefined : await compared(log, call, id, "round", budget);
    // An earlier slice may have counted a difference, so only a whole comparison can name them all.
    if (checkedAt !== undefined && slice?.total === 0) {
      tables[id] = slice.isDone ? Math.max(checkedAt, Date.parse(slice.began)) : checkedAt;
      if (!slice.isWhole) inPart.push(table);
      uncompared.push({ table, rows: slice.uncompared });
      continue;
    }
    const whole = state === "baseline" ? undefined : await compared(log, call, id, randomUUID());
    uncompared.push({ table, rows: whole?.uncompared ?? 0 });
    if (whole === undefined) findings.add({ problem: "unread", table });
    else if (whole.total === 0) tables[id] = Date.parse(whole.began);
    else
      for (const [index, { how, vals, layout }] of whole.listed.entries()) {
        const row = rowsIn(layout);
        // The log no longer has the values of an erased row.
        const own = row.key(vals) === "null" ? row.whole(vals) : row.key(vals);
        const key = vals.length === 0 && own !== "{}" ? "null" : own;
        // The last row stands for those that are not listed.
        const times = index + 1 === whole.listed.length ? whole.total - index : 1;
        findings.add({ problem: "differs", table, key, how }, { tableId: id, times });
      }
  }
  return { tables, inPart, uncompared: uncompared.filter(({ rows }) => rows > 0) };
}

/** Undefined if the table cannot be read. */
async function compared(log: OpenLog, call: string, id: number, purpose: string, budget = Number.POSITIVE_INFINITY) {
  const [{ now = "" } = {}] = await log.query<{ now: string }>("select now()");
  let listed: Difference[] = [];
  let [spent, uncompared, lastBegan] = [0, 0, ""];
  for await (const step of patiently(log, PATIENCE_MS, stepsOf<Comparison>(log, call, id, purpose))) {
    const { total, began } = step;
    // After a migration that rewrites the table, the comparison begins anew.
    if (began !== lastBegan) [listed, uncompared] = [[], 0];
    uncompared += step.uncompared ?? 0;
    listed = [...listed, ...(step.listed ?? [])].slice(0, FINDINGS_MAX);
    lastBegan = began;
    spent += step.size;
    const isDone = step.outcome === "done";
    if (isDone || spent >= budget)
      return { total, listed, uncompared, began, isDone, isWhole: isDone && Date.parse(began) >= Date.parse(now) };
  }
  return undefined;
}
