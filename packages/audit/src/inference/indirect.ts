/** Finds the events that can have a person's data, although none of their columns has the value. */

import type { Query } from "../database.js";
import { HAS_CONTENT } from "../events/content.js";
import { actionClues, eventsSql, type Ids, someListedSql } from "../events/search.js";
import type { OpenLog } from "../log.js";
import { isOwnKey } from "./claims.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";
import { COUNTED_EVENTS_MAX, type Leftovers, UNCOUNTED } from "./left.js";

const WIDTH = "cardinality(coalesce(after, before))";
const IS_OF_TABLE = `table_id = $1::int and notice is null and ${HAS_CONTENT}`;

export const ALL_IDS: readonly Ids[] = [{ first: 0, end: Number.MAX_SAFE_INTEGER }];

/** A table that refers to rows of persons. Nothing says whose its events with these ids are. */
export interface Unjudged {
  readonly id: number;
  readonly why: "indirect" | "unreadable" | "hidden-key";
  readonly ids: readonly Ids[];
}

/** It has each table once. */
export async function readUnjudged(slowQuery: Query, kinds: Kinds, meant: readonly Kind[]): Promise<Unjudged[]> {
  const homes = meant.map((kind) => ({ kind, own: homesOf(kinds, kind) }));
  const unjudged: Unjudged[] = [];
  for (const table of kinds.tables.values()) {
    const { id, columns, isNobodys, isWatched } = table;
    const isUnset = !isNobodys && !columns.some(({ role }) => role === "person");
    if (isUnset && homes.some(({ kind, own }) => refersIndirectly(table, kind, own))) {
      unjudged.push({ id, why: isWatched ? "indirect" : "unreadable", ids: ALL_IDS });
      continue;
    }
    const hidden: (readonly Ids[])[] = [];
    for (const column of columns.filter(({ role }) => role !== "other")) {
      const root = column.root ?? kinds.rootsOf(column.kind)[0];
      const home = [...kinds.tables.values()].find((each) => each.isWatched && each.table === root?.table);
      if (root?.table === table.table && root.column === column.name) continue;
      const refers = ({ kind, own }: (typeof homes)[number]): boolean => {
        if (column.kind === kind || hasKeyOf(kinds, table, kind)) return false;
        if (root === undefined) return mayLeadTo(kinds, table, column, kind).some((each) => own.has(each));
        return [root.table, ...(home === undefined ? table.rootReaches : [])].some((each) => own.has(each));
      };
      if (homes.some(refers)) hidden.push(await hiddenIds(slowQuery, home, root?.column));
    }
    if (hidden.length > 0) unjudged.push({ id, why: "hidden-key", ids: hidden.flat() });
  }
  return unjudged;
}

/**
 * Names the tables whose events the log cannot judge for persons of these kinds.
 * @param widened - The tables that have events from before their `person` column existed.
 * @returns Those of the named tables that a setting can still give a person.
 */
export async function nameIndirect(
  { slowQuery }: OpenLog,
  kinds: Kinds,
  { meant, unjudged }: { readonly meant: readonly Kind[]; readonly unjudged: readonly Unjudged[] },
  widened: readonly number[],
  left: Leftovers,
): Promise<Table[]> {
  const add = async (why: Unjudged["why"], id: number, source: string, where: string): Promise<boolean> => {
    const sql = `select count(*) from ${source} as e where ${IS_OF_TABLE} and ${where}`;
    const events = (await slowQuery<{ count: number }>(sql, id))[0]?.count ?? 0;
    if (events > 0) left.add(why, id, undefined, events);
    return events > 0;
  };
  const open = new Set<number>();
  for (const { id, why, ids } of unjudged) {
    const where = ids.map(({ first, end }) => `id >= ${first} and id < ${end}`).join(" or ");
    const clues = { lists: [id], ids };
    const beyond = `select from ${someListedSql(clues)} as e where ${IS_OF_TABLE} offset ${COUNTED_EVENTS_MAX} limit 1`;
    const hasMany = (await slowQuery(beyond, id)).length > 0;
    if (hasMany) left.add(why, id, undefined, 0, UNCOUNTED);
    const isNamed = hasMany || (await add(why, id, eventsSql(clues), `(${where})`));
    if (isNamed && why === "indirect") open.add(id);
  }
  for (const table of widened.flatMap((id) => kinds.tables.get(id) ?? [])) {
    const person = table.columns.find(({ role, kind }) => role === "person" && meant.includes(kind));
    if (person === undefined) continue;
    const homes = homesOf(kinds, person.kind);
    if (!table.reaches.some((each) => homes.has(each))) continue;
    // A row that was deleted before it got that column has never shown its person.
    const events = `(select *, bool_or((to_tag is not null or before[${person.slot}] is not null) and ${WIDTH} >= ${person.slot})
      over (partition by coalesce(to_tag, from_tag)) as is_shown from ${eventsSql({ lists: [table.id] })} as e where table_id = $1::int)`;
    await add("unreadable", table.id, events, `${WIDTH} < ${person.slot} and is_shown is not true`);
  }
  return [...kinds.tables.values()].filter(({ id }) => open.has(id));
}

/** The foreign keys of a table in which no column has the value of such a person. */
export function indirectKeys({ columns, foreignKeys }: Table, target: Kind): Table["foreignKeys"] {
  const direct = columns.flatMap(({ kind, name }) => (kind === target ? name : []));
  return foreignKeys.filter((key) => !key.columns.some((name) => direct.includes(name)));
}

function refersIndirectly(table: Table, target: Kind, homes: ReadonlySet<string>): boolean {
  const reached = table.columns.some(({ kind }) => kind === target)
    ? indirectKeys(table, target).flatMap((key) => [key.table, ...key.reaches])
    : table.reaches;
  return reached.some((each) => homes.has(each));
}

/**
 * The tables to which a column without a root refers, or has referred. It leaves out that of the
 * persons themselves, because the column then has their value.
 */
function mayLeadTo(kinds: Kinds, { foreignKeys, lastRoots }: Table, { name, slot }: Column, target: Kind): string[] {
  const direct = kinds.rootsOf(target).map(({ table }) => table);
  const keys = foreignKeys.filter(({ columns, table }) => columns.includes(name) && !direct.includes(table));
  const last = lastRoots?.[slot]?.table;
  return [
    ...keys.flatMap((key) => [key.table, ...key.reaches]),
    ...(last == null || direct.includes(last) ? [] : [last]),
  ];
}

/** Whether each row of a table shows which of these persons it stands for, or belongs to. */
function hasKeyOf(kinds: Kinds, { columns }: Table, target: Kind): boolean {
  const isKey = (column: Column): boolean => column.role === "person" || column.isUnique || isOwnKey(column);
  return columns.some((column) => isKey(column) && (column.kind === target || kinds.sharesRoot(column.kind, target)));
}

/** The table of a key says whose each value is, but only while its events show that key. */
async function hiddenIds(slowQuery: Query, home: Table | undefined, name: string | undefined): Promise<readonly Ids[]> {
  const column = home?.columns.find((each) => each.name === name);
  if (home === undefined || column?.isPlain !== true || home.omitted.includes(column.slot)) return ALL_IDS;
  return slowQuery<Ids>(
    `with notices as (
       select id, what, notice, layout from ${eventsSql(actionClues("watch", "alter", "gap"))} as e
       where table_id = $1::int and notice is not null and what in ('watch', 'alter', 'gap')
     ), layouts as (
       select id, layout::jsonb->'columns' @> jsonb_build_array(jsonb_build_object('slot', $2::int)) as is_shown from notices where what <> 'gap'
     )
     select 0 as first, greatest($3::bigint, min(id)) as "end" from layouts where id > all (select id from layouts where not is_shown)
     union all
     select coalesce((select max(id) + 1 from events where id < gap.id and at < (gap.notice::json->>'since')::timestamptz), 0), id
     from notices as gap where what = 'gap'`,
    home.id,
    column.slot,
    home.floor,
  );
}

/** The tables whose rows are or were those of such persons, under each name that they have had. */
function homesOf(kinds: Kinds, target: Kind): Set<string> {
  const own = kinds.columns.filter(({ kind, role }) => kind === target && role !== "other");
  const homes = [...own, ...kinds.rootsOf(target)].map(({ table }) => table);
  const earlier = [...kinds.tables.values()].flatMap(({ table, names }) => (homes.includes(table) ? names : []));
  return new Set([...homes, ...earlier]);
}
