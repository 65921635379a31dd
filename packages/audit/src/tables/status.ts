/** What waits for the ledger, and which tables are watched. It changes nothing. */

import { setTimeout as delay } from "node:timers/promises";
import { errorMessage } from "@sealane/wire";
import type { Query } from "../database.js";
import { personColumn, readKinds } from "../inference/kinds.js";
import { take } from "../ledger/relay.js";
import { headOf, type OpenLog } from "../log.js";
import { isMigrated, versionOf } from "../migrated.js";
import { outdatedHolds } from "../removing/staleness.js";
import { SCHEMA_VERSION } from "../sql/tables.js";

const WAITING_MAX = 1_000_000;
/** A monitor needs its answer also while the ledger is down. */
const LEDGER_MS_MAX = 3_000;
/** A relay sends twice a second. */
const RELAY_PATIENCE_MS = 10_000;
const LOOK_EVERY_MS = 250;
/** Without an event trigger, the catalog has a new column before the settings do. */
const UNDECIDED = `select array(
  select attname::text from pg_attribute as a left join columns_in(settings) as known
    on case when settings->>'place' = place() then known.attnum = a.attnum else known.name = attname end
  where ended is null and attrelid = relation_of(t) and a.attnum > 0 and not attisdropped and attgenerated <> 'v'
    and not settings->'omit' ? attname and case when slot is null then (settings->'reveal' ? attname) is not true
      else settings->'undecided' ? slot::text end
  order by a.attnum)`;

export interface TableStatus {
  readonly table: string;
  /**
   * - `baseline`: the log does not have its earlier rows yet.
   * - `gap`: its triggers were off, and nobody has acknowledged that.
   * - `unwatched`: a trigger is off or missing now.
   * - `undecided`: nobody has omitted or revealed a new column.
   */
  readonly state: "watched" | "baseline" | "gap" | "unwatched" | "undecided" | "detached" | "dropped";
  /** The columns whose values are in the log, and in its reports. */
  readonly logged: readonly string[];
  /** The rows in the log lack these columns. If one is the `person`, each event has it as that. */
  readonly omit: readonly string[];
  /** The log says only that an update has changed these columns. */
  readonly undecided: readonly string[];
  /** Whether a column of the primary key is not logged. The log then knows only whole rows. */
  readonly omitsKey: boolean;
  readonly person: string | null;
  readonly kind: string | null;
  /**
   * Who says that kind. It is absent without a person, for a table that is no longer watched, and
   * until a log of release 0.4.0 is migrated.
   * @deprecated Only the erasure of a person needs it, which refuses if it would depend on a guess.
   */
  readonly kindBy?: "catalog" | "settings" | "guess";
}

export interface Status {
  readonly log: string;
  /** The events in the ledger. Without it, `problem` says why. */
  readonly recorded: number | undefined;
  readonly problem: string | undefined;
  /** The events that the ledger lacks. It counts up to about a million. */
  readonly waiting: number;
  /** The time of the first of them, and its age by the clock of the database. */
  readonly oldest: string | undefined;
  readonly oldestAgeMs: number;
  /** Whether an event trigger follows migrations at once, and keeps the triggers on. */
  readonly isGuarded: boolean;
  /** A log of an earlier release has the values of each new column, until its owner attaches. */
  readonly isOutdated: boolean;
  readonly tables: readonly TableStatus[];
  readonly holds: readonly string[];
  /** The holds whose tables a migration has altered, if any. They stop each erasure and expiry. */
  readonly staleHolds?: readonly string[];
}

export async function statusOf(log: OpenLog): Promise<Status> {
  const { name, query, signal } = log;
  let [recorded, problem]: [number | undefined, string | undefined] = [undefined, undefined];
  try {
    const head = await headOf(log, AbortSignal.any([signal, AbortSignal.timeout(LEDGER_MS_MAX)]));
    await take(log, head, false);
    recorded = head.count;
  } catch (error) {
    problem = errorMessage(error);
  }
  const [{ isGuarded = false, holds = [] } = {}] = await query<Pick<Status, "isGuarded" | "holds">>(
    `select exists (select from pg_event_trigger where evtname = 'sealane_audit' and evtenabled = 'A') as "isGuarded",
       array(select name from holds order by 1) as holds`,
  );
  const tables = (await withKinds(query, await tablesOf(query))).map(({ id: _, isUnerasable: __, ...table }) => table);
  const [backlog, staleHolds] = [await backlogOf(query, recorded), await outdatedHolds(log)];
  return {
    log: name,
    recorded,
    problem,
    ...backlog,
    isGuarded,
    isOutdated: (await versionOf(query)) < SCHEMA_VERSION,
    tables,
    holds,
    ...(staleHolds.length > 0 && { staleHolds }),
  };
}

/** @param recorded - Default: each event with a number counts as sent. */
export async function backlogOf(
  query: Query,
  recorded?: number,
): Promise<Pick<Status, "waiting" | "oldest" | "oldestAgeMs">> {
  const [row] = await query<{ waiting: number; oldest: string | null; now: string }>(
    `with unsent as (
       select waiting(${WAITING_MAX}) as id union all
       select id from state, numbered(coalesce($1::bigint, numbered) + 1, numbered)
     ) select count(*) as waiting, iso(clock_timestamp()) as now, (
       select coalesce(iso(at), substr(event, 10, 24)) from events where id = (select min(id) from unsent)) as oldest from unsent`,
    recorded ?? null,
  );
  const oldest = row?.oldest ?? undefined;
  const oldestAgeMs = Math.max(0, Date.parse(row?.now ?? "") - Date.parse(oldest ?? "") || 0);
  return { waiting: row?.waiting ?? 0, oldest, oldestAgeMs };
}

/**
 * Gives a running relay the time to send the events that wait now.
 * @returns the time of the oldest one, if they still wait.
 */
export async function stillWaiting(log: OpenLog): Promise<string | undefined> {
  const { query, signal } = log;
  const [{ now = "" } = {}] = await query<{ now: string }>("select iso(clock_timestamp()) as now");
  for (let waitedMs = 0; ; waitedMs += LOOK_EVERY_MS) {
    const { oldest } = await backlogOf(query, (await headOf(log, signal)).count);
    if (oldest === undefined || oldest > now) return undefined;
    if (waitedMs >= RELAY_PATIENCE_MS) return oldest;
    await delay(LOOK_EVERY_MS, undefined, { signal });
  }
}

/** Replaces the label of each table's events by its kind. */
async function withKinds<Row extends TableStatus & { id: number | null }>(
  query: Query,
  tables: readonly Row[],
): Promise<readonly Row[]> {
  if (!(await isMigrated(query))) return tables;
  const kinds = await readKinds(query);
  return tables.map((row) => {
    const own = kinds.tables.get(row.id ?? 0);
    const column = own?.isWatched ? personColumn(own) : undefined;
    if (column === undefined) return row;
    const { kind, isStated, label } = column;
    if (kind.by === "guess") return { ...row, kindBy: kind.by };
    return isStated
      ? { ...row, kind: label, kindBy: "settings" }
      : { ...row, kind: kinds.nameOf(kind), kindBy: "catalog" };
  });
}

/** A table that should be watched, and is not yet, has no id. */
export function tablesOf(
  query: Query,
): Promise<readonly (TableStatus & { id: number | null; isUnerasable: boolean })[]> {
  return query(
    `select id, settings->>'table' as table, case
         when ended = 'detach' then 'detached' when ended = 'drop' or relation_of(t) is null then 'dropped'
         when exists (select from lacking(relation_of(t), id) where is_needed) then 'unwatched'
         when settled = 0 then 'baseline' when has_gap then 'gap'
         when undecided <> '{}' then 'undecided' else 'watched' end as state,
       array(select name from logged_in(settings)) as logged, undecided,
       array(select name from columns_in(settings) where omit and settings->'omit' ? name) as omit,
       settings->'key' <> '[]' and key_in(settings) = '{}' as "omitsKey", person, settings->>'kind' as kind,
       ended is null and (person is null or virtual is true) and settings->'person' <> '[]' as "isUnerasable"
     from tables as t left join lateral (select name, virtual from columns_in(settings) where person) as own (person) on true,
       lateral (${UNDECIDED}) as waiting (undecided)
     where ended is null or settings->>'table' = any(names)
     union all select null, rel::regclass::text, 'unwatched', '{}', '{}', '{}', false, null, null, false from newcomers() order by 2`,
  );
}
