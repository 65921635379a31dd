/** Finds the events of a person's rows from before their table had its `person` column. */

import type { Query } from "../database.js";
import { HAS_CONTENT } from "../events/content.js";
import { search, textsSql } from "../events/search.js";
import type { Found } from "../events/stored.js";
import { cellsIn, claimsOn, type Facts, factsSql, linkClues, mayLinkSql, oldColumnsOf } from "./claims.js";
import type { Kind, Kinds } from "./kinds.js";
import type { Leftovers } from "./left.js";

/**
 * Names those events.
 * @param own - The chosen events of such tables.
 * @returns One of them for each row, which leads the next call to its earlier events.
 */
export async function nameUnreadable<Own extends Facts>(
  query: Query,
  kinds: Kinds,
  { person, own, last }: { readonly person: string; readonly own: readonly Own[]; readonly last: number },
  left: Leftovers,
): Promise<Own[]> {
  const events = new Map<number, Facts>();
  const tags = new Set(own.flatMap((event) => event.tags));
  const where = `${HAS_CONTENT} and e.is_erasable is not true
    and array[encode(e.from_tag, 'hex'), encode(e.to_tag, 'hex')] && array(select json_array_elements_text($3::json))`;
  const sql = { columns: factsSql(kinds), where, clues: { tags: textsSql("$3") } };
  // A row gets another tag when its key changes.
  for (let known = 0; known < tags.size;) {
    known = tags.size;
    for await (const found of search<Facts>(query, last, sql, [...tags], oldColumnsOf(kinds))) {
      for (const event of found.filter((each) => claimsOn(kinds, each, person).some(({ isLinked }) => isLinked))) {
        events.set(event.id, event);
        for (const tag of event.tags) if (tag !== null) tags.add(tag);
      }
    }
  }
  for (const { tableId } of events.values()) left.add("unreadable", tableId);
  if (left.keeps("unreadable")) return [];
  const reached = new Set([...events.values()].flatMap((event) => event.tags.filter((tag) => tag !== null)));
  const leads = new Map<string, Own>();
  for (const event of own) for (const tag of event.tags) if (tag !== null && reached.has(tag)) leads.set(tag, event);
  return [...leads.values()];
}

/**
 * Finds the events that an earlier `person` has given to a value, before the current column
 * existed. They may be this person's if one of the person's rows has that value in such an earlier
 * column.
 * @returns Each of them, with one of the person's events that leads to it.
 */
export async function underFormerKeys<Own extends Found & Facts>(
  query: Query,
  kinds: Kinds,
  own: readonly Own[],
  last: number,
): Promise<[earlier: Found & Facts, lead: Own][]> {
  const leads = new Map<string, Own>();
  const persons = new Set<Kind>();
  for (const event of own) {
    for (const { column, values } of cellsIn(kinds, event)) {
      if (column.role === "person") persons.add(column.kind);
      for (const value of column.role === "former" ? values : []) if (value !== null) leads.set(value, event);
    }
  }
  const slots = new Map(
    [...kinds.tables.values()].flatMap(({ id, columns }) =>
      columns.flatMap(({ role, kind, slot }) => (role === "person" && persons.has(kind) ? [[id, slot] as const] : [])),
    ),
  );
  if (leads.size === 0 || slots.size === 0) return [];
  const ids = new Set(own.map(({ id }) => id));
  const lacks = [...slots].map(
    ([id, slot]) => `(e.table_id = ${id} and cardinality(coalesce(e.after, e.before)) < ${slot})`,
  );
  const sql = {
    columns: factsSql(kinds),
    where: `e.is_erasable and (${lacks.join(" or ")}) and ${mayLinkSql(kinds)}`,
    clues: linkClues(kinds),
  };
  const earlier: [Found & Facts, Own][] = [];
  for await (const found of search<Facts>(query, last, sql, [...leads.keys()], oldColumnsOf(kinds))) {
    for (const event of found.filter(({ id }) => !ids.has(id))) {
      const [lead] = (event.persons ?? []).flatMap((value) => leads.get(value ?? "") ?? []);
      if (lead !== undefined) earlier.push([event, lead]);
    }
  }
  return earlier;
}
