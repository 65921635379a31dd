/** Finds the tables in which an expiry or a restore may have cut a row's link to its person. */
import { DEPTH } from "@sealane/receipt/audit";
import type { Query } from "../database.js";
import { actionTerms, eventsSql, personlessClues, someEventsSql, someListedSql } from "../events/search.js";
import { DISOWNING } from "../sql/indexing.js";
import { type Kind, type Kinds, personColumn, type Table } from "./kinds.js";
import { COUNTED_EVENTS_MAX } from "./left.js";
import { isOfKind } from "./references.js";
import { type Rebuild, readTimelines } from "./timelines.js";

/** The index must be up to date. A table with too many events to look at is always among them. */
export async function tablesWithCutLinks(query: Query, kinds: Kinds, meant: readonly Kind[]): Promise<number[]> {
  const noticesSql = (what: string): string => `${someEventsSql(actionTerms(what))} as e where what = '${what}'`;
  const [{ hasExpiry = false, lossId = null } = {}] = await query<{ hasExpiry: boolean; lossId: number | null }>(
    `select exists (select from ${noticesSql("expire")} and notice not like '%"isErasure": true%') as "hasExpiry",
       (select min(id) from ${noticesSql("restore")} and notice not like '%"events": []%') as "lossId"`,
  );
  const timelines = hasExpiry ? await readTimelines(query, kinds) : undefined;
  const ids: number[] = [];
  for (const table of kinds.tables.values()) {
    const column = personColumn(table);
    if (column === undefined || !meant.some((kind) => isOfKind(kinds, column, kind))) continue;
    const signs = [
      ...(timelines ? [afterExpirySql(table, column.slot, timelines.get(table.id)?.origin)] : []),
      ...(lossId === null ? [] : [afterLossSql(table, column.slot, lossId)]),
    ];
    if (signs.length > 0 && (await query(`(${signs.join(") union all (")})`)).length > 0) ids.push(table.id);
  }
  return ids;
}

/**
 * An expiry keeps the last version of a row, but not whose it was before. So the table has an event
 * with a row, but with neither a person nor its last layer.
 */
function afterExpirySql(table: Table, slot: number, origin: Rebuild | undefined): string {
  // The first version of a row has had no earlier person. But a rebuild copies rows, and a move to
  // a partition inserts too.
  const isFirst = `id > ${origin?.end ?? 0} and (what = 'baseline' or what = 'insert'
    and exists (select from tables as t join pg_class on oid = relation_of(t) where t.id = ${table.id} and relkind = 'r'))`;
  return `select from (
      select * from (select * from ${someEventsSql(actionTerms(`${table.id}${DISOWNING}`))} as e
        union all select * from ${someListedSql(personlessClues([table]))} as e) as e
      where table_id = ${table.id} and after is not null and coalesce(persons[1], after[${slot}]) is null
      limit ${COUNTED_EVENTS_MAX + 1}
    ) as e having bool_or(depth is not null and not (${isFirst})) or count(*) > ${COUNTED_EVENTS_MAX}`;
}

/**
 * A restore can bring an erased row back from the time before it had its person. The next write of
 * that row then logs its values again, and the event before that one has no content.
 */
function afterLossSql(table: Table, slot: number, lossId: number): string {
  const clues = {
    ...personlessClues([table]),
    ids: [{ first: lossId, end: Number.MAX_SAFE_INTEGER }],
    needsBefore: true,
  };
  return `with written as materialized (
      select from_tag from ${someListedSql(clues)} as e
      where table_id = ${table.id} and from_tag is not null and before is not null and before[${slot}] is null
      limit ${COUNTED_EVENTS_MAX + 1}
    ) select where (select count(*) from written) > ${COUNTED_EVENTS_MAX} or exists (
      select from ${eventsSql({ tags: "array(select encode(from_tag, 'hex') from written)" })} as e
      where table_id = ${table.id} and depth = ${DEPTH.head} and to_tag = any(array(table written)))`;
}
