/** Finds the events that hold the rows of a table at some moment (docs/spec/audit-log.md §3). */

import { randomUUID } from "node:crypto";
import type { OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import { stepsOf } from "../tables/steps.js";
import { indexAll } from "./indexer.js";
import { NumberSet } from "./number-set.js";
import { actionClues, eventsSql, textsSql } from "./search.js";
import { numberedIn } from "./stored.js";

const IN_STEPS = "versions_step($1::int, $2::bigint, $3)";
const FROM_SUMMARY = "kept_step($1::int, $2::bigint, $3)";
const OF_VERSION_2 = "(select 'done' as outcome, array(select versions($1::int, $2::bigint)) as numbers) as step";
const TABLES_SINCE = "select id from tables where ended is null or ended_at >= $1::timestamptz";

/** The events that hold the rows after the event `last`. */
export async function versionsOf(log: OpenLog, tableId: number, last: number): Promise<NumberSet> {
  const found = new NumberSet(last);
  await collect(log, (await isMigrated(log.query)) ? IN_STEPS : OF_VERSION_2, tableId, last, found);
  return found;
}

/** The numbered events that hold the rows of all watched tables. */
export async function currentVersions(log: OpenLog): Promise<NumberSet> {
  const [last, hasIndex] = [await numberedIn(log.query), await isMigrated(log.query)];
  // Otherwise each table would read the whole log.
  if (hasIndex) await indexAll(log);
  const found = new NumberSet(last);
  for (const { id } of await log.query<{ id: number }>("select id from tables where ended is null"))
    await collect(log, hasIndex ? FROM_SUMMARY : OF_VERSION_2, id, last, found);
  return found;
}

/** The ids of the events that hold the rows with these tags now. The tags are in hex. */
export async function currentWith({ slowQuery }: OpenLog, tags: readonly string[]): Promise<Set<number>> {
  if (tags.length === 0) return new Set();
  const rows = await slowQuery<{ id: number }>(
    `with cleared as materialized (
       select table_id, max(id) as top from ${eventsSql(actionClues("truncate"))} as e where what = 'truncate' and copies = 0 group by 1
     )
     select (array_agg(e.id order by coalesce(rank, e.id) desc, e.id desc) filter (where tag = to_tag))[1] as id
     from ${eventsSql({ tags: textsSql("$1") })} as e left join cleared using (table_id),
       lateral (values (from_tag, -1), (to_tag, coalesce(copies, 1))) as move (tag, n)
     where encode(tag, 'hex') in (select json_array_elements_text($1::json))
       and e.id > greatest(top, (select floor from tables where id = table_id))
     group by table_id, tag having sum(n) > 0`,
    tags,
  );
  return new Set(rows.map(({ id }) => id));
}

/** The events up to `last` that hold a row then or now. It continues from the last expiry. */
export async function readKept(log: OpenLog, before: Date, last: number): Promise<NumberSet> {
  const kept = new NumberSet(last);
  for (const { id } of await log.query<{ id: number }>(TABLES_SINCE, before.toISOString()))
    for (const end of new Set([last, await numberedIn(log.query)])) await collect(log, FROM_SUMMARY, id, end, kept);
  return kept;
}

/** Lets the next expiry begin after the event `last` (sql/summaries.ts). */
export async function summarize(log: OpenLog, before: Date, last: number): Promise<void> {
  for (const { id } of await log.query<{ id: number }>(TABLES_SINCE, before.toISOString()))
    for await (const _ of stepsOf(log, "summary_step($1::int, $2::bigint, $3)", id, last, randomUUID()));
  for await (const _ of stepsOf(log, "drop_summaries_step($1::timestamptz)", before.toISOString()));
}

async function collect(log: OpenLog, call: string, tableId: number, last: number, found: NumberSet): Promise<void> {
  for await (const { numbers } of stepsOf<{ numbers: number[] | null }>(log, call, tableId, last, randomUUID()))
    for (const number of numbers ?? []) found.add(number);
}
