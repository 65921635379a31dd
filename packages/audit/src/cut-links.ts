/** Finds the tables in which an expiry may have removed the link from a row to its person. */
import type { Query } from "./database.js";
import type { Kind, Kinds } from "./kinds.js";
import { COUNTED_EVENTS_MAX } from "./left.js";
import { isOfKind } from "./references.js";
import { actionTerms, personlessClues, someEventsSql, someListedSql } from "./search.js";
import { DISOWNING } from "./sql/indexing.js";

/**
 * An expiry keeps the last version of a row, but not whose it was before. So such a table has an
 * event with a row, but with neither a person nor its last layer. The index must be up to date.
 */
export async function tablesWithCutLinks(query: Query, kinds: Kinds, meant: readonly Kind[]): Promise<number[]> {
  const expiry = `select from ${someEventsSql(actionTerms("expire"))} as e
    where what = 'expire' and notice not like '%"isErasure": true%' limit 1`;
  if ((await query(expiry)).length === 0) return [];
  const ids: number[] = [];
  for (const table of kinds.tables.values()) {
    const column = table.columns.find(({ role }) => role === "person");
    if (column === undefined || !meant.some((kind) => isOfKind(kinds, column, kind))) continue;
    // The first version of a row has had no earlier person. But a move to a partition inserts too.
    const isFirst = `what = 'baseline' or what = 'insert'
      and exists (select from tables as t join pg_class on oid = relation_of(t) where t.id = ${table.id} and relkind = 'r')`;
    const found = await query(`select from (
        select * from (select * from ${someEventsSql(actionTerms(`${table.id}${DISOWNING}`))} as e
          union all select * from ${someListedSql(personlessClues([table]))} as e) as e
        where table_id = ${table.id} and after is not null and coalesce(persons[1], after[${column.slot}]) is null
        limit ${COUNTED_EVENTS_MAX + 1}
      ) as e having bool_or(depth is not null and not (${isFirst})) or count(*) > ${COUNTED_EVENTS_MAX}`);
    if (found.length > 0) ids.push(table.id);
  }
  return ids;
}
