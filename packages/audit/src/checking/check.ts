/** Compares the events with the ledger, and the tables with the events. */

import { randomUUID } from "node:crypto";
import type { Notices } from "@sealane/receipt/audit";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { groupsOf, headOf, type Note, type OpenLog, signed } from "../log.js";
import { isMigrated } from "../migrated.js";
import { readOtherDecisions, UNSENT, undoneIn } from "../restoring/undone.js";
import { backlogOf } from "../tables/status.js";
import { moveBookmark, readBookmark, TIME_MAX } from "./bookmark.js";
import { EventCheck } from "./check-events.js";
import { checkTables } from "./check-tables.js";
import { type Finding, Findings } from "./findings.js";

/** A check reads this many old events again, and one more for each new one. */
const SLICE_EVENTS = 20_000;
/** Only reading the same events or rows again would show these. */
const PASSING = ["changed", "removed", "added", "late", "unerased", "differs"];

/** The other problems end when their cause does. */
export const ACKNOWLEDGEABLE = ["changed", "removed", "added", "late", "gap", "differs", "undone"] as const;
export type Acknowledgeable = (typeof ACKNOWLEDGEABLE)[number];

/** The optional counts are there only if they are not 0. */
export interface Report {
  /** The events in the ledger, and how many of them were erased. */
  readonly events: number;
  readonly erased: number;
  readonly expired?: number;
  /** A declared restore has lost these. */
  readonly lost?: number;
  /** Findings that somebody has acknowledged. They are no problems. */
  readonly acknowledged?: number;
  /** 0 if all that was checked is whole, and as the log says. */
  readonly problems: number;
  /** The first 1,000 of each problem. */
  readonly findings: readonly Finding[];
  /** These rows were erased in the log. It has found them, but could not compare their values. */
  readonly uncompared?: readonly { readonly table: string; readonly rows: number }[];
  /**
   * It is there if a `quick` check has continued from the last one, and has left a part out.
   * `erased`, `expired`, `lost`, `acknowledged` and `uncompared` then count only what it has read.
   */
  readonly partial?: {
    /** How many events it has read, and how many of those were new. */
    readonly events: number;
    readonly newEvents: number;
    /** It has compared these only in part, or has only prepared that. */
    readonly tables: readonly string[];
    /** The database says that all the rest was checked at this time or later. */
    readonly restCheckedSince: string;
  };
}

export interface Checked {
  readonly report: Report;
  readonly open: Findings["open"];
}

interface Scope {
  readonly since?: Date | undefined;
  readonly until: Date;
  readonly lateMs: number;
  readonly full: boolean;
  /** The time of the oldest event that the check has waited for in vain. */
  readonly unsent?: string | undefined;
}

export async function check(log: OpenLog, scope: Scope, sliceEventsMin = SLICE_EVENTS): Promise<Checked> {
  const { query } = log;
  const { since, until, full } = scope;
  const notices = await readOtherDecisions(log, until);
  const stored = (await isMigrated(query)) ? await readBookmark(query) : undefined;
  const restore = notices.all.findLast(({ what }) => what === "restore")?.number ?? 0;
  const lateMs = Math.min(Math.ceil(scope.lateMs), TIME_MAX);
  const { count } = await headOf(log, log.signal);
  const given = full || since !== undefined ? undefined : stored?.bookmark;
  const old = given?.end.number ?? 0;
  const slice = sliceEventsMin + count - old;
  const fits = given?.restore === restore && given.lateMs <= lateMs && given.end.time <= until.getTime();
  const last = fits && slice < old && old <= count ? given : undefined;

  const findings = new Findings(notices);
  const events = new EventCheck(log, notices, findings, scope);
  const progress = await (last ? events.after(last, until, slice) : events.all({ since: since ?? new Date(0), until }));
  notices.recorded = progress.end.number;
  for (const { what, number, advice } of await undoneIn(query, notices))
    findings.add({ problem: what === "hold" || what === "release" ? "hold" : "undone", number, advice }, { number });
  await addGaps(log, notices, progress.end.number, findings);
  const { tables, inPart, uncompared } = await checkTables(log, findings, last?.tables ?? {}, slice);
  const { oldest } = await backlogOf(query);
  const isOverdue = oldest !== undefined && until.getTime() - Date.parse(oldest) > scope.lateMs;
  const waiting = isOverdue ? oldest : scope.unsent;
  if (waiting !== undefined) findings.add({ problem: "waiting", since: waiting });

  const hasFindings = PASSING.some((problem) => findings.open.has(problem));
  const next = since === undefined ? { ...progress, restore, lateMs, tables } : randomUUID();
  if (stored && (since === undefined || hasFindings)) await moveBookmark(query, stored.text, next, hasFindings);

  const { events: read, erased, problems, ...optional } = { ...events.counts, ...findings.counts };
  const others = Object.fromEntries(Object.entries(optional).filter(([, each]) => each > 0));
  const total = last ? progress.end.number : read;
  const restCheckedSince = new Date(Math.min(progress.checkedAt, ...Object.values(tables))).toISOString();
  const partial = last && { events: read, newEvents: total - old, tables: inPart, restCheckedSince };
  const limits = { ...(uncompared.length > 0 && { uncompared }), ...(partial && { partial }) };
  return {
    report: { events: total, erased, ...others, problems, findings: findings.listed, ...limits },
    open: findings.open,
  };
}

/**
 * Records that somebody has seen these problems. For a table, the log then takes the rows as they
 * are, and shows each difference as an event.
 * @returns the number of findings.
 */
export async function acknowledge(
  { query }: OpenLog,
  { open }: Checked,
  problems: readonly string[],
  note: Note,
): Promise<number> {
  let count = 0;
  for (const problem of new Set(problems)) {
    const own = open.get(problem);
    if (own === undefined) continue;
    const sql = "select announce('acknowledge', $1::jsonb, actor => $2, more => $3)";
    for (const events of own.spans.length === 0 ? [[]] : groupsOf(own.spans, BATCH_EVENTS_MAX))
      await query(sql, { problem, events }, ...signed(note));
    for (const id of own.tables) await query("select accept($1::int)", id);
    count += own.count;
  }
  return count;
}

/** The ledger's record counts, because the database could forget a gap. */
async function addGaps({ query }: OpenLog, notices: Notices, recorded: number, findings: Findings): Promise<void> {
  for (const { what, number, table, tableId, since, wasDetached } of notices.all) {
    if (what === "gap" && !wasDetached)
      findings.add({ problem: "gap", table, since: new Date(since).toISOString() }, { number, tableId });
  }
  const unsent = await query<{ table: string; since: string }>(
    `select table_name as table, notice::json->>'since' as since from ${UNSENT}
     where what = 'gap' and notice not like '%"wasDetached": true%'`,
    Math.max(recorded, notices.all.at(-1)?.number ?? 0),
  );
  for (const gap of unsent) findings.add({ problem: "gap", ...gap });
}
