/** Finds the rows that may be a person's address, although no event refers to them. */

import type { Query } from "../database.js";
import { eventsSql, someListedSql, tableClues } from "../events/search.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import { COUNTED_EVENTS_MAX, type Leftovers } from "./left.js";
import {
  cellsSql,
  chosenKeysSql,
  type End,
  hasOwners,
  inTablesSql,
  isAmong,
  isChild,
  keysSql,
  lookupOf,
  mayBePersonal,
  provenKeysSql,
  type Reference,
} from "./references.js";

/** For more keys than this, it costs less to read the referring tables than to ask the index. */
const LOOKUP_KEYS_MAX = 2_000;
const UNSEARCHED = `The table has had more than ${COUNTED_EVENTS_MAX} changes, so it was not searched, and may have any number of such rows`;

export async function nameUnlinked(
  slowQuery: Query,
  kinds: Kinds,
  { meant, all }: { readonly meant: readonly Kind[]; readonly all: readonly Reference[] },
  left: Leftovers,
): Promise<void> {
  // For each table to which such persons can refer, it says whether the key has been omitted.
  const goals = new Map<Table | undefined, boolean>();
  for (const kind of meant) {
    const isOwn = ({ columns }: Table) => columns.some((each) => each.role !== "other" && each.kind === kind);
    const own = [...kinds.tables.values()].filter(isOwn);
    for (const table of await behindUnseenLinks(slowQuery, kinds, kind, own))
      goals.set(table, goals.get(table) ?? false);
    const references = withoutOwners(kinds, all, kind);
    const reached = new Set(own.map(({ id }) => id));
    for (let known = 0; known < reached.size;) {
      known = reached.size;
      for (const { goal, sources } of references) {
        const leading = sources.filter((source) => isAmong(source, reached));
        if (leading.length === 0) continue;
        for (const { id } of goal.tables) reached.add(id);
        const table = goal.tables.at(-1);
        goals.set(table, goals.get(table) === true || [goal, ...leading].some(({ wasOmitted }) => wasOmitted));
      }
    }
  }
  for (const table of kinds.tables.values()) {
    const isHidden = goals.get(table);
    if (isHidden === undefined) continue;
    const references = all.filter(({ goal }) => goal.tables.at(-1) === table);
    // Whether a `hidden-key` exists decides the outcome of the erasure, so that is always searched.
    if (!isHidden && (await hasManyChanges(slowQuery, references[0]?.goal.tables ?? [table]))) {
      left.add("unlinked", table.id, undefined, 0, UNSEARCHED);
      continue;
    }
    const events = await countUnlinked(slowQuery, table, references, isHidden);
    if (events > 0) left.add(isHidden ? "hidden-key" : "unlinked", table.id, undefined, events);
  }
}

function withoutOwners(kinds: Kinds, references: readonly Reference[], kind: Kind): Reference[] {
  return mayBePersonal(kinds, references, kind).filter(({ goal }) => !hasOwners(kinds, goal, kind));
}

/** Finds the tables to which the catalog leads through one that is not watched, or is nobody's. */
async function behindUnseenLinks(query: Query, kinds: Kinds, kind: Kind, own: readonly Table[]): Promise<Table[]> {
  const watched = [...kinds.tables.values()].filter(({ isWatched }) => isWatched);
  const found = await query<{ name: string }>(
    `with homes as (select table_named(name) as home from json_array_elements_text($1::json) as name), links as (
       table homes union select coalesce(pg_partition_root(conrelid), conrelid) from homes join pg_constraint on confrelid = home
     ) select distinct reached_from(home)::regclass::text as name from links where not $2::jsonb ? home::regclass::text`,
    [...own, ...kinds.rootsOf(kind)].map(({ table }) => table),
    watched.flatMap(({ table, isNobodys }) => (isNobodys ? [] : table)),
  );
  const references = watched
    .filter(({ table }) => found.some(({ name }) => name === table))
    .map((table) => ({ goal: { tables: [table], columns: [], wasOmitted: false }, sources: [], isLoose: false }));
  return withoutOwners(kinds, references, kind).flatMap(({ goal }) => goal.tables);
}

/** Erased changes count while the index lists them, because a search would read those too. */
async function hasManyChanges(query: Query, tables: readonly Table[]): Promise<boolean> {
  const changes = someListedSql({ lists: tables.map(({ id }) => id), needsBefore: true });
  return (await query(`select from ${changes} as e offset ${COUNTED_EVENTS_MAX} limit 1`)).length > 0;
}

/** A table can have several keys, and any of them links a row. */
async function countUnlinked(query: Query, table: Table, references: readonly Reference[], isHidden: boolean) {
  const count = async (ids: string, ...values: unknown[]) =>
    (await query<{ count: number }>(`select count(*) from (${ids}) as own`, ...values))[0]?.count ?? 0;
  if (references.length === 0) return count(changedSql(table));
  const doubts: (string | null)[] = [];
  for (const reference of references) {
    const keys = await keysInDoubt(query, reference, isHidden);
    if (keys === undefined)
      return count(references.map((each) => unlinkedSql(each, isHidden, false)).join(" intersect "));
    if (keys.length === 0) return 0;
    doubts.push(...keys);
  }
  const ids = references.map((each) => unlinkedSql(each, isHidden, true)).join(" intersect ");
  return count(ids, lookupOf(doubts.filter((key) => key !== null)));
}

/** @returns The keys for which the index shows no link at once, or undefined if there are many. */
async function keysInDoubt(query: Query, reference: Reference, isHidden: boolean) {
  const { goal } = reference;
  const events = eventsSql({ ...tableClues(goal.tables), needsBefore: !isHidden && !goal.wasOmitted });
  const changed = await query<{ key: string | null }>(
    `select distinct key from (${rowsSql(goal, keysSql(reference, goal, events))}) as own where ${isHidden} or n = 2 limit ${LOOKUP_KEYS_MAX + 1}`,
  );
  if (changed.length > LOOKUP_KEYS_MAX) return undefined;
  const keys = new Set(changed.map(({ key }) => key));
  for (const source of keys.size === 0 ? [] : linksOf(reference)) {
    const open = lookupOf([...keys].filter((key) => key !== null));
    for (const { key } of await query<{ key: string }>(provenKeysSql(reference, source), open)) keys.delete(key);
  }
  return [...keys];
}

/**
 * A row that has never changed is still in its table, so it counts only under a hidden key.
 * @param isChosen - Whether only the keys in `$1` can lack a link.
 */
function unlinkedSql(reference: Reference, isHidden: boolean, isChosen: boolean): string {
  const { goal } = reference;
  // The index cannot find the rows that lack their key.
  const keys = (isChosen && !goal.wasOmitted ? chosenKeysSql : keysSql)(reference, goal);
  const rows = `${rowsSql(goal, keys)} and ${isChosen ? "($1::jsonb ? key) is not false" : "true"}`;
  const links = linksOf(reference).map(
    (source) =>
      `select key, null, null from ${(isChosen ? chosenKeysSql : keysSql)(reference, source)} and key is not null`,
  );
  return `(select distinct unnest(array_agg(id)) from (${[rows, ...links].join(" union all ")}) as found
    group by key having bool_and(id is not null) and (${isHidden} or bool_or(n = 2)))`;
}

/** @param keys - A result of `keysSql`. */
function rowsSql(goal: End, keys: string): string {
  const lacksKey = `coalesce(e.after, e.before) is not null and coalesce(${cellsSql(goal.columns)}) is null`;
  return `select key, id, n from ${keys} and e.notice is null
    and (key is not null or ${goal.wasOmitted ? lacksKey : "false"})`;
}

function linksOf({ sources }: Reference): End[] {
  return sources.filter((source) => !isChild(source) && source.tables.at(-1)?.isNobodys !== true);
}

/** No table of the log refers to this one, so only the tags join the events of a row. */
function changedSql(table: Table): string {
  const changes = { ...tableClues([table]), needsBefore: true };
  const tags = `array(select distinct encode(coalesce(from_tag, to_tag), 'hex') from ${eventsSql(changes)} as e
    where ${inTablesSql([table])} and before is not null)`;
  return `select unnest(array_agg(id)) from ${eventsSql({ ...changes, tags })} as e where ${inTablesSql([table])} and coalesce(after, before) is not null
    group by coalesce(from_tag, to_tag) having bool_or(before is not null)`;
}
