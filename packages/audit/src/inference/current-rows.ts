/** Finds the events whose rows the tables still have, as far as the log knows. */

import { eventsSql, textsSql } from "../events/search.js";
import { currentWith } from "../events/versions.js";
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
export function currentAmong(log: OpenLog, kinds: Kinds, events: readonly Event[]): Promise<Set<number>> {
  const tags = events.flatMap(
    (event) => (kinds.tables.get(event.tableId ?? 0)?.isWatched && tagOn("later", event)) || [],
  );
  return currentWith(log, tags);
}
