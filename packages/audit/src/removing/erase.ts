/**
 * Erases exactly the events that a user's query selects (docs/spec/audit-log.md §5).
 *
 * A query often finds some events through others, and an erasure takes both. If it stopped halfway,
 * the same query would no longer find the rest. So it is one transaction.
 */

import { AuditError } from "../errors.js";
import { rowsIn, type Stored } from "../events/event.js";
import { indexAll } from "../events/indexer.js";
import { type Found, storedAt } from "../events/stored.js";
import { currentWith } from "../events/versions.js";
import { type Facts, oldColumnsOf } from "../inference/claims.js";
import { readKinds } from "../inference/kinds.js";
import { readIndexedKinds } from "../inference/searchable.js";
import { flush } from "../ledger/relay.js";
import { ERASURE_EVENTS_MAX } from "../limits.js";
import { groupsOf, type Note, type OpenLog, signed, spansOf } from "../log.js";
import { coveredSql, readCover } from "./holds.js";
import type { DryRun } from "./removal.js";
import { readHolds, type StoredHold } from "./removal.js";
import {
  byName,
  countsAmong,
  type Numbers,
  numbersOf,
  readTableNames,
  SELECTED,
  type Selection,
  selectedBy,
  spansIn,
} from "./selection.js";
import { expiryFactsFor, explainNewHold, strippingOf } from "./strip.js";

const STEP_EVENTS = 10_000;

export interface SelectionOptions extends Note, DryRun {
  /** Gets the result, also if the call then throws `incomplete`. */
  readonly onReport?: (report: SelectionReport) => void;
}

export interface SelectedEvent {
  readonly number: number;
  /** The table and the row as the view has them. Both are null for an event of a program. */
  readonly table: string | null;
  readonly row: string | null;
  /** The primary key of that row in JSON, if it has one. */
  readonly key: string | null;
  /** These two are null for an event of release 0.3.0. */
  readonly at: string | null;
  readonly what: string | null;
  /**
   * - `erased`: it loses its content.
   * - `overwritten`: it is erased too, but keeps its new row, which the table still has. The query
   *   does not select that version.
   * - `in-table`: the table still has a version that the query selects. That stays in the log.
   * - `held`: it stays whole, because the hold in `hold` covers it.
   */
  readonly result: "erased" | "overwritten" | "in-table" | "held";
  readonly hold?: string;
}

export interface SelectionCounts {
  /** It includes the events that are `overwritten`. */
  readonly erased: number;
  readonly overwritten: number;
  readonly inTable: number;
  readonly held: number;
  /** The other events that have content. */
  readonly notSelected: number;
}

export interface SelectionReport extends SelectionCounts {
  /** Each table that the log has ever watched, and null for the events of programs. */
  readonly tables: readonly (SelectionCounts & { readonly table: string | null })[];
  /** The selected events that stay. A dry run lists the others too. */
  readonly events: readonly SelectedEvent[];
}

interface Chosen extends Found {
  readonly tableId: number | null;
  readonly hold: string | undefined;
  /** Whether its table still has its new row. */
  readonly isCurrent: boolean;
}

/** @throws {AuditError} `bad-query`, `stale-hold`, `held`, `incomplete`. */
export async function eraseSelected(log: OpenLog, selection: Selection, options: SelectionOptions): Promise<number> {
  const { dryRun = false, onReport } = options;
  await indexAll(log);
  const holds = await readHolds(log.query);
  const chosen = await choose(log, await selectedBy(log, selection), holds);
  const current = chosen.filter(({ isCurrent, hold }) => isCurrent && hold === undefined).map(({ number }) => number);
  // Only the query knows whether the row that stays is still one of those that the user means.
  const inTable = new Set(
    current.length === 0 ? [] : listOf(await selectedBy(log, selection, numbersOf(spansOf(current)))),
  );
  const names = await readTableNames(log);
  const totals = byName(names, await countsAmong(log));

  const { events, groups } = await plan(log, chosen, inTable, names);
  if (!dryRun && groups.length > 0)
    await log
      .slowQuery("select strip_all($1::json, $2, $3, $4::jsonb)", groups, ...signed(options), holds)
      .catch(explainNewHold);
  await flush(log, log.signal);

  const report = reportOf(events, totals, dryRun);
  onReport?.(report);
  if (report.held + report.inTable === 0) return report.erased;
  const done = `${dryRun ? "would erase" : "has erased"} ${report.erased} of ${events.length} selected events`;
  throw new AuditError(
    "incomplete",
    `the log ${done}. Holds keep ${report.held}, and the tables still have the rows of ${report.inTable}`,
  );
}

/** Asks the holds and the tables about each selected event. The numbers ascend. */
async function choose(log: OpenLog, numbers: Numbers, holds: readonly StoredHold[]): Promise<Chosen[]> {
  const all = listOf(numbers);
  const hasPerson = holds.some(({ person }) => person !== null);
  const kinds = await (hasPerson ? readIndexedKinds(log) : readKinds(log.query));
  const covers = await readCover(log, kinds, holds);
  const sql = `select n.number, n.id, ${coveredSql(kinds, holds)}, case when e.after is not null then encode(e.to_tag, 'hex') end as tag
    from ${SELECTED} order by 1`;
  const chosen: Chosen[] = [];
  for (const group of groupsOf(all, STEP_EVENTS)) {
    const values = [numbersOf(spansOf(group)), null, null, oldColumnsOf(kinds)];
    const found = await log.slowQuery<Found & Facts & { tag: string | null }>(sql, ...values);
    // A table that has been rebuilt has the same tags as the new one.
    const living = found.filter(({ tableId, tag }) => tag !== null && kinds.tables.get(tableId ?? 0)?.isWatched);
    const ids = await currentWith(
      log,
      living.flatMap(({ tag }) => tag ?? []),
    );
    const current = new Set(living.filter(({ id }) => ids.has(id)));
    for (const event of found) {
      const { number, id, tableId } = event;
      const hold = holds.find((each) => covers(each, event))?.name;
      chosen.push({ number, id, tableId, hold, isCurrent: current.has(event) });
    }
  }
  return chosen;
}

/** Reads each event once, for its line in the report and for the seed that replaces its content. */
async function plan(
  log: OpenLog,
  chosen: readonly Chosen[],
  inTable: ReadonlySet<number>,
  names: ReadonlyMap<number | null, string>,
) {
  const byNumber = new Map(chosen.map((each) => [each.number, each]));
  const keepsRow = ({ number }: Stored) => byNumber.get(number)?.isCurrent === true;
  const events: SelectedEvent[] = [];
  const groups: object[] = [];
  for await (const stored of storedAt(log.query, chosen)) {
    log.signal.throwIfAborted();
    const [marked, unmarked]: [Stored[], Stored[]] = [[], []];
    for (const event of stored) {
      const { number, at, what, depth } = event;
      const { tableId = null, hold, isCurrent } = byNumber.get(number) ?? {};
      const kept = inTable.has(number) ? "in-table" : "overwritten";
      const free = isCurrent ? kept : "erased";
      const result = hold === undefined ? ({ result: free } as const) : ({ result: "held", hold } as const);
      events.push({ number, table: names.get(tableId) ?? null, ...rowOf(event), at, what, ...result });
      if (hold !== undefined || (isCurrent && depth !== null)) continue;
      (event.isErasable === "true" || event.oldDigest !== null ? marked : unmarked).push(event);
    }
    if (marked.length > 0) groups.push({ what: "erase", ...strippingOf(marked, keepsRow) });
    if (unmarked.length > 0)
      groups.push({ what: "expire", ...strippingOf(unmarked, keepsRow, expiryFactsFor(unmarked)) });
  }
  return { events, groups };
}

function rowOf({ tableId, layout, from, to, before, after }: Stored): Pick<SelectedEvent, "row" | "key"> {
  const key = tableId === null || layout === null ? "null" : rowsIn(layout).key(after ?? before);
  return { row: to ?? from, key: key === "null" ? null : key };
}

function reportOf(
  events: readonly SelectedEvent[],
  totals: ReadonlyMap<string | null, number>,
  dryRun: boolean,
): SelectionReport {
  const none = { erased: 0, overwritten: 0, inTable: 0, held: 0 };
  const tables = new Map([...totals].map(([table, notSelected]) => [table, { table, ...none, notSelected }]));
  const sum = { ...none, notSelected: [...totals.values()].reduce((all, count) => all + count, 0) };
  for (const { table, result } of events)
    for (const counts of [sum, tables.get(table) ?? { ...sum }]) {
      counts.notSelected -= 1;
      counts[result === "in-table" ? "inTable" : result] += 1;
      if (result === "overwritten") counts.erased += 1;
    }
  return {
    ...sum,
    tables: [...tables.values()],
    events: events.filter(({ result }) => dryRun || result === "held" || result === "in-table"),
  };
}

/** @throws {AuditError} `bad-query` if there are more than one erasure can take. */
function listOf(numbers: Numbers): number[] {
  const spans = [...spansIn(numbers)];
  const count = spans.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  if (count > ERASURE_EVENTS_MAX) {
    const what = `the query selects ${count} events, and one erasure takes at most ${ERASURE_EVENTS_MAX}`;
    const how = "Erase in parts, and begin with the events that your query finds through others";
    throw new AuditError("bad-query", `${what}. Nothing was erased. ${how}`);
  }
  return spans.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, index) => first + index));
}
