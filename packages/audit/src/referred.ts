/**
 * Finds the rows to which a person's rows refer, and that may be that person's data too. The
 * catalog cannot tell an address from a country. So a row counts only if no other person's row has
 * referred to it. A hold covers such a row. `erase` names it once somebody has deleted it.
 */
import type { Query } from "./database.js";
import type { Column, Kinds } from "./kinds.js";
import type { Leftovers } from "./left.js";

interface OwnEvent {
  readonly id: number;
  readonly tableId: number | null;
}

/** A foreign key of one column, between two tables of the log. */
interface Reference {
  readonly fromId: number;
  readonly fromSlot: number;
  readonly toId: number;
  readonly toSlot: number;
}

interface ReferredRow {
  readonly tableId: number;
  /** Its key, with the kind if a setting has made that a person. */
  readonly name: string;
  readonly events: readonly number[];
  readonly isDeleted: boolean;
  /** The last of the person's events that refers to it. */
  readonly lead: number;
}

/** @returns One chosen event for each row that it names. That leads the next call there. */
export async function nameReferred<Own extends OwnEvent>(
  slowQuery: Query,
  kinds: Kinds,
  chosen: readonly Own[],
  left: Leftovers,
): Promise<Own[]> {
  const rows = (await referredRows(slowQuery, kinds, chosen)).filter(({ isDeleted }) => isDeleted);
  for (const { tableId, name, events } of rows) left.add("referred", tableId, name, events.length);
  const leads = new Set(left.keeps("referred") ? [] : rows.map(({ lead }) => lead));
  return chosen.filter(({ id }) => leads.has(id));
}

/** @param own - All events of one person. */
export async function referredRows(slowQuery: Query, kinds: Kinds, own: readonly OwnEvent[]): Promise<ReferredRow[]> {
  const rows: ReferredRow[] = [];
  for (const reference of await readReferences(slowQuery, [...new Set(own.map(({ tableId }) => tableId))])) {
    const { fromId, toId, toSlot } = reference;
    const key = kinds.tables.get(toId)?.columns.find(({ slot }) => slot === toSlot);
    // Another person of the same kind is nobody's address.
    const isPeer = ({ role, kind }: Column): boolean =>
      role !== "other" && key !== undefined && (kind === key.kind || kinds.sharesRoot(kind, key.kind));
    if (kinds.tables.get(fromId)?.columns.some(isPeer)) continue;
    const ids = own.flatMap(({ tableId, id }) => (tableId === fromId ? id : []));
    const kind = key?.role === "person" ? ` of ${kinds.nameOf(key.kind)}` : "";
    for (const { value, ...row } of await readRows(slowQuery, reference, ids))
      rows.push({ ...row, tableId: toId, name: `${value}${kind}` });
  }
  return rows;
}

/**
 * It leaves out the tables whose rows a setting gives to nobody, or to the person of another
 * column.
 */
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
function readRows(slowQuery: Query, { fromId, fromSlot, toId, toSlot }: Reference, ids: readonly number[]) {
  const own = "array(select json_array_elements_text($1::json)::bigint)";
  const references = `unnest(array[after[${fromSlot}], before[${fromSlot}]]) as value`;
  const key = `coalesce(after[${toSlot}], before[${toSlot}])`;
  return slowQuery<Omit<ReferredRow, "tableId" | "name"> & { readonly value: string }>(
    `with alone as (
       select value, max(id) as lead from events, ${references}
       where table_id = ${fromId} and value = any(array(select distinct value from events, ${references} where id = any(${own})))
       group by 1 having bool_and(id = any(${own}))
     ), theirs as (
       select ${key} as value, array_agg(id) as events, bool_or(what = 'delete' or (what = 'found' and copies < 0)) as "isDeleted"
       from events where exists (table alone) and table_id = ${toId} and ${key} = any(array(select value from alone)) group by 1
     )
     select value::json #>> '{}' as value, events, "isDeleted", lead from theirs join alone using (value) order by 1`,
    ids,
  );
}
