/** Compares the events with the ledger, and the tables with the events. */
import { setTimeout as delay } from "node:timers/promises";
import { DEPTH, type Notices } from "@sealane/receipt/audit";
import { type Compared, compare, isBack, type Period } from "./compare.js";
import { isWhole, rowsIn } from "./event.js";
import { BATCH_EVENTS_MAX } from "./limits.js";
import { groupsOf, type Note, type OpenLog, signed, spansOf } from "./log.js";
import { backlogOf, tablesOf } from "./status.js";
import { readDecisions, undoneIn } from "./undone.js";
import { BUSY_MS, mend } from "./upkeep.js";

/** A report lists at most this many findings of each problem, and counts the others. */
const FINDINGS_MAX = 1_000;
const BUSY_TRIES = 50;

/**
 * About an event:
 * - `changed`: it does not fit the ledger's digest.
 * - `removed`: it is gone, and the ledger has no record of that.
 * - `added`: somebody has put it among the events that were already sent. It has only an `id`.
 * - `late`: the ledger got it long after the time that it names. No relay was running, its
 *   transaction was long, or somebody has added it afterwards.
 * - `unerased`: it was erased or has expired, and a restore has brought it back.
 *
 * About a table:
 * - `gap`: its triggers were off or replaced at some moment after `since`.
 * - `differs`: the row with this `key` is not as the log has it. The key is JSON.
 * - `unwatched`: it has no working trigger now.
 * - `unread`: it could not be compared, or its baseline is not done.
 * - `unerasable`: the column of its `person` is gone, so its new events cannot be erased.
 *
 * About a decision that a restore has undone. `erase` and `expire` refuse while there is one:
 * - `hold`: a hold is lost, or a released one is back. Make it again, or release it.
 * - `undone`: a setting is lost. Repeat it if you want it, and acknowledge this.
 *
 * `waiting` means that an event has waited for a relay for too long.
 */
export type Finding =
  | {
      readonly problem: "changed" | "removed" | "added" | "late" | "unerased";
      readonly number: number;
      readonly id?: number;
    }
  | { readonly problem: "unwatched" | "unread" | "unerasable"; readonly table: string }
  | { readonly problem: "gap"; readonly table: string; readonly since: string }
  | {
      readonly problem: "differs";
      readonly table: string;
      readonly key: string;
      readonly how: "changed" | "added" | "removed";
    }
  | { readonly problem: "hold" | "undone"; readonly number: number; readonly advice: string }
  | { readonly problem: "waiting"; readonly since: string };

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
  /** 0 if the log is whole, and the tables are as it says. */
  readonly problems: number;
  /** The first 1,000 of each problem. */
  readonly findings: readonly Finding[];
}

export interface Checked {
  readonly report: Report;
  /** For each problem, the numbers that an acknowledgement must name, and the ids of the tables. */
  readonly open: ReadonlyMap<string, { count: number; spans: [number, number][]; tables: Set<number> }>;
}

export async function check(log: OpenLog, period: Period, lateMs: number): Promise<Checked> {
  const notices = await readDecisions(log, period.until);
  const counts = { events: 0, erased: 0, expired: 0, lost: 0, acknowledged: 0, problems: 0 };
  const findings: Finding[] = [];
  const open: Map<string, { count: number; spans: [number, number][]; tables: Set<number> }> = new Map();
  const add: Add = (finding, { number, tableId, times = 1 } = {}) => {
    if (number !== undefined && notices.naming(`acknowledge ${finding.problem}`, number))
      return void counts.acknowledged++;
    const own = open.get(finding.problem) ?? { count: 0, spans: [], tables: new Set() };
    open.set(finding.problem, own);
    if (own.count < FINDINGS_MAX) findings.push(finding);
    own.count += times;
    counts.problems += times;
    if (number !== undefined) spansOf([number], own.spans);
    if (tableId !== undefined) own.tables.add(tableId);
  };

  for await (const each of compare(log, period)) {
    if ("page" in each) continue;
    const verdict = verdictOn(each, notices, lateMs);
    counts.events += 1;
    if (verdict === "erased" || verdict === "expired" || verdict === "lost") counts[verdict] += 1;
    else if (verdict !== undefined) add({ problem: verdict, number: each.number }, each);
  }
  const strangers = await log.slowQuery<{ id: number }>(
    `select id from events as e where id <= (select high from state) and not exists (select from holes where ids @> e.id)
       and not exists (select from batches, unnest(ids) as own where own = e.id) order by id limit ${FINDINGS_MAX}`,
  );
  for (const { id } of strangers) add({ problem: "added", number: 0, id }, { number: id });
  for (const { what, number, advice } of await undoneIn(log.query, notices))
    add({ problem: what === "hold" || what === "release" ? "hold" : "undone", number, advice }, { number });
  await addGaps(log, notices, add);
  await compareTables(log, add);
  const { oldest } = await backlogOf(log.query);
  if (oldest !== undefined && period.until.getTime() - Date.parse(oldest) > lateMs)
    add({ problem: "waiting", since: oldest });

  const { events, erased, problems, ...optional } = counts;
  const others = Object.fromEntries(Object.entries(optional).filter(([, count]) => count > 0));
  return { report: { events, erased, ...others, problems, findings }, open };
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

type Add = (finding: Finding, more?: { number?: number; tableId?: number | undefined; times?: number }) => void;

function verdictOn(event: Compared, notices: Notices, lateMs: number) {
  const { number, time, stored, sealed } = event;
  if (stored !== undefined && sealed === undefined) return "changed";
  if (isBack(event, notices)) return "unerased";
  if (stored === undefined || !isWhole(stored)) {
    const { absent } = notices.fateOf(number, time, sealed?.layers[DEPTH.head - 1]);
    return absent === "missing" ? "removed" : absent;
  }
  // An old event begins with its time. One without a time is not from this log either.
  const at = Date.parse(stored.at ?? /^\{"at" : "([^"]+)"/.exec(stored.oldText ?? "")?.[1] ?? "");
  return time - at <= lateMs ? undefined : "late";
}

/** The ledger's record counts, because the database could forget a gap. */
async function addGaps({ query }: OpenLog, notices: Notices, add: Add): Promise<void> {
  for (const { what, number, table, tableId, since, wasDetached } of notices.all) {
    if (what === "gap" && !wasDetached)
      add({ problem: "gap", table, since: new Date(since).toISOString() }, { number, tableId });
  }
  const unsent = await query<{ table: string; since: string }>(
    `select table_name as table, notice::json->>'since' as since from events
     where what = 'gap' and notice not like '%"wasDetached": true%'
       and id in (select waiting(1000000) union all select id from numbered($1::bigint + 1, (select numbered from state)))`,
    notices.all.at(-1)?.number ?? 0,
  );
  for (const gap of unsent) add({ problem: "gap", ...gap });
}

async function compareTables(log: OpenLog, add: Add): Promise<void> {
  for (const { id, table, state, isUnerasable } of await tablesOf(log.query)) {
    if (isUnerasable) add({ problem: "unerasable", table });
    if (state === "unwatched") add({ problem: "unwatched", table });
    if (id === null || state === "unwatched" || state === "detached" || state === "dropped") continue;
    const rows = state === "baseline" ? undefined : await differencesOf(log, id);
    if (rows === undefined) add({ problem: "unread", table });
    for (const [index, { how, vals, layout, total }] of (rows ?? []).entries()) {
      const row = rowsIn(layout);
      const key = row.key(vals) === "null" ? row.whole(vals) : row.key(vals);
      // The last row stands for those that are not listed.
      add(
        { problem: "differs", table, key, how },
        { tableId: id, times: index + 1 === rows?.length ? total - index : 1 },
      );
    }
  }
}

async function differencesOf(log: OpenLog, id: number) {
  type Row = { how: "changed" | "added" | "removed"; vals: (string | null)[]; layout: string; total: number };
  for (let tries = 0; tries < BUSY_TRIES; tries++) {
    const rows = await log.slowQuery<Row>(`select * from differences($1::int, ${FINDINGS_MAX})`, id);
    const why: string | undefined = rows[0]?.layout === null ? rows[0].how : undefined;
    if (why === undefined) return rows;
    if (why === "unreadable") break;
    await mend(log);
    await delay(BUSY_MS, undefined, { signal: log.signal });
  }
  return undefined;
}
