/**
 * Finds the rows to which a person's rows refer, and that may be that person's data too. The catalog
 * cannot tell an address from a country. So a row counts only if no other person's row has referred
 * to it, and if somebody has deleted it.
 */
import type { Facts } from "./claims.js";
import type { Query } from "./database.js";
import type { Kind, Kinds } from "./kinds.js";
import type { Leftovers } from "./left.js";
import type { Found } from "./stored.js";

/** A foreign key of one column, between two tables of the log. */
interface Reference {
  readonly fromId: number;
  readonly fromSlot: number;
  readonly toId: number;
  readonly toSlot: number;
}

/**
 * Names the events of those rows.
 * @returns One chosen event for each of them, which leads the next call there.
 */
export async function nameReferred<Own extends Found & Facts>(
  slowQuery: Query,
  kinds: Kinds,
  { target, chosen }: { readonly target: Kind; readonly chosen: readonly Own[] },
  left: Leftovers,
): Promise<Own[]> {
  const leads = new Set<number>();
  for (const reference of await readReferences(slowQuery, [...new Set(chosen.map(({ tableId }) => tableId))])) {
    const key = kinds.tables.get(reference.toId)?.columns.find(({ slot }) => slot === reference.toSlot);
    if (key !== undefined && (key.kind === target || kinds.sharesRoot(key.kind, target))) continue;
    const own = chosen.flatMap(({ tableId, id }) => (tableId === reference.fromId ? id : []));
    for (const { value, events, lead } of await deletedRows(slowQuery, reference, own)) {
      left.add(
        "referred",
        reference.toId,
        key?.role === "person" ? `${value} of ${kinds.nameOf(key.kind)}` : value,
        events,
      );
      leads.add(lead);
    }
  }
  return left.keeps("referred") ? [] : chosen.filter(({ id }) => leads.has(id));
}

/** It leaves out the tables whose rows a setting gives to nobody, or to the person of another column. */
function readReferences(query: Query, tableIds: readonly (number | null)[]): Promise<readonly Reference[]> {
  return query<Reference>(
    `select distinct source.id as "fromId", ours.slot as "fromSlot", goal.id as "toId", theirs.slot as "toSlot"
     from tables as source cross join parts_of(relation_of(source))
     join pg_constraint on conrelid = part and contype = 'f' and conparentid = 0 and cardinality(conkey) = 1
     join tables as goal on goal.ended is distinct from 'drop' and relation_of(goal) = confrelid
     join columns_in(source.settings) as ours
       on ours.name = (select attname from pg_attribute where attrelid = conrelid and attnum = conkey[1])
     join columns_in(goal.settings) as theirs
       on theirs.name = (select attname from pg_attribute where attrelid = confrelid and attnum = confkey[1])
     where $1::jsonb @> to_jsonb(source.id) and source.ended is distinct from 'drop' and ours.person is not true
       and (theirs.person or (goal.settings->'person' = '[]' and not goal.settings @> '{"isNobodys": true}'))
     order by 1, 2, 3, 4`,
    tableIds,
  );
}

/** Each step filters by an array, so no plan depends on statistics. */
function deletedRows(slowQuery: Query, { fromId, fromSlot, toId, toSlot }: Reference, ids: readonly number[]) {
  const key = `coalesce(after[${toSlot}], before[${toSlot}])`;
  const own = "array(select json_array_elements_text($1::json)::bigint)";
  const references = `unnest(array[after[${fromSlot}], before[${fromSlot}]]) as value`;
  return slowQuery<{ value: string; events: number; lead: number }>(
    `with own as (
       select distinct value from events, ${references} where id = any(${own})
     ), deleted as (
       select ${key} as value, count(*) as events from events
       where table_id = ${toId} and ${key} = any(array(select value from own))
       group by 1 having bool_or(what = 'delete' or (what = 'found' and copies < 0))
     ), uses as (
       select value, max(id) as lead from events, ${references}
       where exists (table deleted) and table_id = ${fromId} and value = any(array(select value from deleted))
       group by 1 having bool_and(id = any(${own}))
     )
     select value::json #>> '{}' as value, events, lead from deleted join uses using (value) order by 1`,
    ids,
  );
}
