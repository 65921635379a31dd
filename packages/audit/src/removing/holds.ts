/** Says which events the holds cover. `holding.ts` begins and ends them. */

import { errorCode, errorMessage } from "@sealane/wire";
import { AuditError } from "../errors.js";
import { HAS_CONTENT, TABLE_ID } from "../events/content.js";
import { NumberSet } from "../events/number-set.js";
import { search } from "../events/search.js";
import { numberedIn } from "../events/stored.js";
import { type Facts, factsSql, oldColumnsOf } from "../inference/claims.js";
import type { Kinds } from "../inference/kinds.js";
import { type Covers, coverOf, readReaches } from "../inference/person-holds.js";
import { listed, type OpenLog } from "../log.js";
import { readHolds, type StoredHold, type TableCount, Tally } from "./removal.js";
import { type Count, countsAmong, type Numbers, type Selection, selectedBy, spansIn } from "./selection.js";
import { alteredSince, readShapes, type Shapes, shapesFor } from "./staleness.js";

/** What a query selects now, and how that compares with the hold of the same name. */
export interface Run {
  readonly numbers: Numbers;
  readonly counts: readonly Count[];
  readonly shapes: Shapes;
  /** The tables that have been altered since the hold's last run. */
  readonly altered: readonly string[];
  /** How many events the hold has selected earlier, and this query does not. */
  readonly dropped: number;
}

/** The columns that `Covers` needs of the event `e`. `$4` must be `oldColumnsOf(kinds)`. */
export function coveredSql(kinds: Kinds, holds: readonly StoredHold[]): string {
  return holds.some(({ person }) => person !== null) ? factsSql(kinds) : `${TABLE_ID} as "tableId"`;
}

/**
 * Call it before each destruction, once the log has followed all migrations.
 * @param run - Gives the events that the hold of a query covers.
 * @throws {AuditError} `stale-hold`.
 */
export async function readCover(
  log: OpenLog,
  kinds: Kinds,
  holds: readonly StoredHold[],
  run = runAgain,
): Promise<Covers> {
  const selected = new Map<StoredHold, NumberSet>();
  for (const hold of holds)
    if (typeof hold.selection === "string")
      selected.set(hold, await setOf(log, await run(log, hold.name, hold.selection)));
  const others = coverOf(kinds, await readReaches(log, kinds, holds));
  return (hold, event) => selected.get(hold)?.has(event.number) ?? others(hold, event);
}

/** Counts the events that only this hold keeps. It reads all that have content. */
export async function keptOnlyBy(log: OpenLog, kinds: Kinds, name: string): Promise<TableCount[]> {
  const { query } = log;
  const holds = await readHolds(query);
  const covers = await readCover(log, kinds, holds, runOrRecall);
  const sql = { columns: coveredSql(kinds, holds), where: `e.notice is null and ${HAS_CONTENT}` };
  const tally = new Tally(kinds);
  for await (const found of search<Facts>(query, await numberedIn(query), sql, null, oldColumnsOf(kinds)))
    for (const event of found)
      if (holds.every((hold) => covers(hold, event) === (hold.name === name))) tally.add(event.tableId);
  return tally.counts;
}

/** @throws {AuditError} `bad-query`. */
export async function runFor(log: OpenLog, name: string, selection: Selection): Promise<Run> {
  const { query } = log;
  // In this order, no migration goes unnoticed, and another run raises no false alarm.
  const [earlier] = await query<{ shapes: Shapes | null; numbers: Numbers | null }>(
    "select shapes, selected::text as numbers from holds where name = $1",
    name,
  );
  const numbers = await selectedBy(log, selection);
  const [tables, counts] = [await readShapes(log), await countsAmong(log, numbers)];
  const [rest] = await query<{ numbers: Numbers }>(
    "select ($1::int8multirange - $2::int8multirange)::text as numbers",
    earlier?.numbers ?? "{}",
    numbers,
  );
  const dropped = await countsAmong(log, rest?.numbers ?? "{}");
  return {
    numbers,
    counts,
    shapes: shapesFor(
      selection,
      tables,
      counts.map(({ tableId }) => tableId),
    ),
    altered: alteredSince(selection, tables, earlier?.shapes ?? {}),
    dropped: dropped.reduce((sum, { events }) => sum + events, 0),
  };
}

async function runAgain(log: OpenLog, name: string, selection: string): Promise<Numbers> {
  const { numbers, shapes, altered, dropped } = await runFor(log, name, JSON.parse(selection)).catch(
    (cause: unknown) => {
      throw errorCode(cause) === "bad-query" ? staleError(name, errorMessage(cause), cause) : cause;
    },
  );
  if (altered.length > 0) throw staleError(name, `a migration or a setting has altered ${listed(altered)}`);
  if (dropped > 0) throw staleError(name, `its query no longer selects ${dropped} of the events that it has kept`);
  await log.query("select remember_selected($1, $2, $3::int8multirange, $4::jsonb)", name, selection, numbers, shapes);
  return numbers;
}

/** A stale hold can be released too. */
function runOrRecall(log: OpenLog, name: string, selection: string): Promise<Numbers> {
  return runAgain(log, name, selection).catch(async (error: unknown) => {
    if (errorCode(error) !== "stale-hold") throw error;
    const [row] = await log.query<{ numbers: Numbers }>(
      "select selected::text as numbers from holds where name = $1",
      name,
    );
    return row?.numbers ?? "{}";
  });
}

async function setOf({ query }: OpenLog, numbers: Numbers): Promise<NumberSet> {
  const set = new NumberSet(await numberedIn(query));
  for (const [first, last] of spansIn(numbers)) for (let number = first; number <= last; number++) set.add(number);
  return set;
}

function staleError(name: string, why: string, cause?: unknown): AuditError {
  const how = "Check its query and give it again with `sealane audit hold NAME --select FILE`, or release the hold";
  return new AuditError(
    "stale-hold",
    `nothing was removed, because the hold ${listed([name])} is stale: ${why}. ${how}`,
    { cause },
  );
}
