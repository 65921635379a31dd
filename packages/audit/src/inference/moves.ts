/**
 * Finds the rows that have moved to another partition. PostgreSQL reports such an update as a
 * delete and an insert. The row also gets another tag, because its key has the partition's column.
 */
import type { Query } from "../database.js";

/** Other transactions can make events between the two halves, but hardly this many. */
const BETWEEN_IDS_MAX = 2_000;

export interface Half {
  readonly id: number;
  readonly tag: string;
}

/**
 * Two events are the halves of a move if they follow each other in a transaction, and differ in a
 * column that chooses the partition. The rest of their key must be equal, or else that of their
 * row.
 * @returns For each of these events that is such a half, the other one.
 */
export async function otherHalves(slowQuery: Query, ids: readonly number[]): Promise<Map<number, Half>> {
  const nearest = (range: string, order: string): string =>
    `select id from events where id between ${range} and table_id = own.table_id and tx = own.tx order by id ${order} limit 1`;
  const halves = await slowQuery<Half & { ownId: number }>(
    `with parted as materialized (
       select id as table_id, key_in(settings) as key, array(select slot from columns_in(settings) where person) as person,
         array(select slot from parts_of(relation_of(t)) join pg_partitioned_table on partrelid = part
           join pg_attribute on attrelid = part and attnum = any(partattrs::int2[]) join columns_in(settings) on name = attname) as choosing
       from tables as t where exists (select from pg_partitioned_table where partrelid = relation_of(t))
     ), pairs as materialized (
       select own.id, key, person, choosing, coalesce(own.before, own.after) as cells, case own.what
           when 'delete' then (${nearest(`own.id + 1 and own.id + ${BETWEEN_IDS_MAX}`, "asc")})
           when 'insert' then (${nearest(`own.id - ${BETWEEN_IDS_MAX} and own.id - 1`, "desc")}) end as other
       from json_array_elements_text($1::json) as given,
         lateral (select * from events where id = given::bigint limit 1) as own join parted using (table_id)
     )
     select pairs.id as "ownId", e.id, encode(coalesce(e.from_tag, e.to_tag), 'hex') as tag
     from pairs, lateral (select * from events where id = other limit 1) as e,
       lateral (select array(select n from generate_subscripts(cells, 1) as n
         where cells[n] is distinct from (coalesce(e.before, e.after))[n]) as slots offset 0) as differing
     where e.what = case when e.id > pairs.id then 'insert' else 'delete' end and slots && choosing
       and array(select n from unnest(slots) as n where key <@ choosing or n = any(key)) <@ (choosing || person)`,
    ids,
  );
  return new Map(halves.map(({ ownId, ...half }) => [ownId, half]));
}
