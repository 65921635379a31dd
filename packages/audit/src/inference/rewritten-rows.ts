/**
 * Finds the row of a person on the other side of a migration that has given it a new key. Only the
 * other values of the row can show which one that is.
 */

import type { Query } from "../database.js";
import { HAS_CONTENT } from "../events/content.js";
import { actionClues, eventsSql, tableClues, textsSql } from "../events/search.js";
import { SCOPE } from "../sql/indexing.js";
import { type Facts, factsSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Column, Kinds } from "./kinds.js";
import { COLUMNS_OF_LAYOUT, plainSql } from "./seams.js";
import { type Direction, type Event, tagOn } from "./tag-events.js";
import type { Rebuild, Timelines } from "./timelines.js";

/** A person who may have more keys than this may have any. */
export const KEYS_MAX = 100;

/** The events of the comparison that has made the event `$1`, in the table `$2`. */
export const COMPARISON = `with notices as (
    select id, what = 'settled' as is_end from ${eventsSql(actionClues("settled", "alter", "gap"))} as e
    where table_id = $2::int and what in ('settled', 'alter', 'gap') and notice is not null
  ), bounds as materialized (
    select coalesce((select min(id) from notices where id > previous and id < $1::bigint), previous) as low,
      coalesce((select min(id) from notices where is_end and id > $1::bigint), (select max(id) from events)) as top
    from (select coalesce(max(id), 0) as previous from notices where is_end and id < $1::bigint) as ended
  ) select e.* from bounds, lateral (
    select * from events where id between low and top union all select * from packed_among(int8range(low, top + 1))
  ) as e where table_id = $2::int and what = 'found'`;

/** Events of the rows that may be the same one. It is "any" if the log cannot name them. */
export type Twins = readonly Facts[] | "any";

/** @returns A function for the events of a table of persons. It has a result per migration. */
export function twinFinder(slowQuery: Query, kinds: Kinds, timelines: Timelines): (event: Event) => Promise<Twins[]> {
  const edges = new Map<string, number | undefined>();
  return async (event) => {
    const { origin, rebuilds = [], settled = [] } = timelines.get(event.tableId) ?? {};
    const isCompared = event.what === "found" || event.id < (settled.at(-1) ?? 0);
    const twins = isCompared ? [await acrossComparison(slowQuery, kinds, event)] : [];
    for (const rebuild of [origin ?? [], rebuilds].flat()) {
      const side = rebuild === origin ? "earlier" : "later";
      const tag = tagOn(side, event) ?? (side === "earlier" ? tagOn("later", event) : null);
      const key = `${rebuild.to} ${side} ${tag}`;
      if (tag !== null && !edges.has(key))
        edges.set(key, await edgeOf(slowQuery, kinds, { event, rebuild, side }, tag));
      if (edges.get(key) === event.id) twins.push(await acrossRebuild(slowQuery, kinds, { event, rebuild, side }));
    }
    return twins.map((rows) => (rows !== "any" && rows.length > KEYS_MAX ? "any" : rows));
  };
}

/**
 * If a migration rewrites the keys of a table, a comparison finds each row removed, and another one
 * added. This function looks for a new row whose other columns are the same. Without such a row,
 * it takes each new row that fits no old one. It does so only if the number of rows is unchanged.
 */
async function acrossComparison(query: Query, kinds: Kinds, event: Event): Promise<Twins> {
  const id = await comparedAs(query, event);
  if (id === undefined) return [];
  const gone = "array(select encode(to_tag, 'hex') from found where copies > 0 and vals is null and has_content)";
  return query<Facts>(
    `with found as materialized (
       select id, copies, to_tag, coalesce(after, before) as vals, ${HAS_CONTENT} as has_content from (${COMPARISON}) as e where copies <> 0
     ), removals as materialized (
       select distinct on (from_tag) from_tag, id, before from ${eventsSql({ tags: gone })} as e
       where table_id = $2::int and from_tag is distinct from to_tag and id < (select max(id) from found) order by from_tag, id desc
     ), compared as (
       select found.id, case when vals is null then removals.id else found.id end as shown_by, sign(copies) as side,
         case when has_content and coalesce(vals, before) is not null then array(
           select one from unnest(coalesce(vals, before)) with ordinality as own (one, n) where not $3::jsonb @> to_jsonb(n)) end as rest
       from found full join removals on from_tag = to_tag
     ), opposite as (
       select shown_by as id, other.rest, other.rest = own.rest as is_same from compared as other, (select side, rest from compared where id = $1::bigint) as own
       where other.side <> own.side and other.rest is not null
     )
     select ${factsSql(kinds)} from (
       select id from opposite where is_same union all
       select id from opposite where not exists (select from opposite where is_same) and (select sum(side) from compared) = 0
         and not exists (select from compared where rest = opposite.rest and side = (select side from compared where id = $1::bigint))
       limit ${KEYS_MAX + 1}
     ) as chosen, lateral (select * from events where id = chosen.id limit 1) as e`,
    id,
    event.tableId,
    keyColumns(kinds, event).map(({ slot }) => slot),
    oldColumnsOf(kinds),
  );
}

/**
 * Finds the event by which a comparison has added or removed this row. If the row had left its new
 * key by then, that event has no values, and only the write shows them.
 */
async function comparedAs(
  query: Query,
  { id, tableId, what, isChange, tags: [from, to] }: Event,
): Promise<number | undefined> {
  if (what === "found") return isChange ? undefined : id;
  if (from == null || from === to) return undefined;
  const [found] = await query<{ id: number }>(
    `select id from ${eventsSql({ tags: "array[$1::text]" })} as e
     where table_id = $2::int and id > $3::bigint and to_tag = decode($1, 'hex') and what = 'found' and copies > 0 and after is null
     order by id limit 1`,
    from,
    tableId,
    id,
  );
  return found?.id;
}

/** The rebuild lies on that side of the event. */
interface Crossing {
  readonly event: Event;
  readonly rebuild: Rebuild;
  readonly side: Direction;
}

/** Finds the event that shows the row at the rebuild, unless the other table has its key too. */
async function edgeOf(
  query: Query,
  kinds: Kinds,
  { event, rebuild, side }: Crossing,
  tag: string,
): Promise<number | undefined> {
  const clues = { tags: "array[$1::text]", values: { sql: textsSql("$2"), scopes: [SCOPE.person] } };
  const [edge] = await query<{ id: number }>(
    `with own as materialized (
       select id, table_id, decode($1, 'hex') in (from_tag, to_tag) as has_tag, persons, after is not null as has_row from ${eventsSql(clues)} as e
     ) select id from (
       select * from own where has_tag and table_id = $3::int
       ${side === "later" ? `and id < ${rebuild.first} order by id desc` : "order by id"} limit 1
     ) as edge where (has_row or ${side === "earlier"})
       and not exists (select from own where table_id = $4::int and (has_tag or persons && ${textsSql("$2")}))`,
    tag,
    ownersIn(kinds, event)?.filter((owner) => owner !== null) ?? [],
    event.tableId,
    side === "later" ? rebuild.to : rebuild.from,
  );
  return edge !== undefined && edge.id < rebuild.end ? edge.id : undefined;
}

/** Looks in the other table for the rows that agree with this one in the columns of both. */
async function acrossRebuild(query: Query, kinds: Kinds, { event, rebuild, side }: Crossing): Promise<Twins> {
  const other = side === "later" ? rebuild.to : rebuild.from;
  const events = `${eventsSql(tableClues([{ id: other }]))} as e where table_id = ${other} and coalesce(before, after) is not null`;
  const [near, far] = side === "later" ? ["after", "before, after"] : ["before, after", "after, before"];
  const twins = await query<Facts>(
    `with own as materialized (
       select jsonb_object_agg(name, (coalesce(${near}))[slot::int]) - ${textsSql("$2")} as cells
       from (select * from events where id = $1::bigint limit 1) as e, ${COLUMNS_OF_LAYOUT}
     ) select ${factsSql(kinds)} from (
       select distinct on (coalesce(to_tag, from_tag)) id from ${events} and (
         select bool_and(${plainSql(`(coalesce(${far}))[slot::int]`)} is not distinct from ${plainSql("cells->>name")})
         from own, ${COLUMNS_OF_LAYOUT} where cells ? name)
       limit $3::int
     ) as chosen, lateral (select * from events where id = chosen.id limit 1) as e`,
    event.id,
    keyColumns(kinds, event).map(({ name }) => name),
    KEYS_MAX + 1,
    oldColumnsOf(kinds),
  );
  // The rebuild may have changed other values too.
  return twins.length === 0 && (await query(`select from ${events} limit 1`)).length > 0 ? "any" : twins;
}

function keyColumns({ tables }: Kinds, { tableId }: Event): Column[] {
  return tables.get(tableId ?? 0)?.columns.filter(({ role }) => role !== "other") ?? [];
}
