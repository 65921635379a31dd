/** Finds the events whose rows the tables still have, as far as the log knows. */

import { actionClues, eventsSql, textsSql } from "../events/search.js";
import type { OpenLog } from "../log.js";
import type { Kinds } from "./kinds.js";
import { type Event, tagOn } from "./tag-events.js";

/**
 * Finds those whose row a migration or a gap may have changed since the last comparison.
 * @returns The last versions of rows, and the writes of rows that the log does not know yet.
 */
export async function unsettledAmong<Own extends Event>(
  log: OpenLog,
  kinds: Kinds,
  events: readonly Own[],
): Promise<{ current: Own[]; unknown: Own[] }> {
  const tables = await log.query<{ id: number }>(
    "select id from tables where settled < revision or has_gap union select which from chores() where rel is null",
  );
  const doubtful = events.filter(({ tableId }) => tables.some(({ id }) => id === tableId));
  const current = await currentAmong(log, kinds, doubtful);
  const unknown = await unknownAmong(log, doubtful);
  return {
    current: doubtful.filter(({ id }) => current.has(id)),
    unknown: doubtful.filter(({ id }) => unknown.has(id)),
  };
}

/** Finds the writes of rows that no event shows as added to their table. */
async function unknownAmong({ slowQuery }: OpenLog, events: readonly Event[]): Promise<Set<number>> {
  const tags = events.flatMap(({ tags: [from] }) => from ?? []);
  if (tags.length === 0) return new Set();
  const rows = await slowQuery<{ id: number }>(
    `select min(id) as id from ${eventsSql({ tags: textsSql("$1") })} as e, lateral (values (from_tag), (to_tag)) as own (tag)
     where encode(tag, 'hex') in (select json_array_elements_text($1::json))
       and table_id in (select id from tables where ended is null) and (what <> 'found' or after is not null)
     group by table_id, tag having bool_and(tag is not distinct from from_tag)`,
    tags,
  );
  return new Set(rows.map(({ id }) => id));
}

/** @returns Their ids. */
export async function currentAmong(
  { slowQuery }: OpenLog,
  kinds: Kinds,
  events: readonly Event[],
): Promise<Set<number>> {
  const tags = events.flatMap(
    (event) => (kinds.tables.get(event.tableId ?? 0)?.isWatched && tagOn("later", event)) || [],
  );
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
