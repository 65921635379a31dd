/**
 * Finds the rows to which a person's rows refer, and that may be that person's data too
 * (docs/spec/audit-log.md §5). The catalog cannot tell an address from a country. So `erase` only
 * names such rows, and a hold covers them all.
 */
import { isOwnKey, TABLE_ID } from "./claims.js";
import type { Query } from "./database.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";
import type { Leftovers } from "./left.js";
import { type End, keySql, readReferences } from "./references.js";

interface OwnEvent {
  readonly id: number;
  readonly tableId: number | null;
}

/** Events of one person, who has this kind. */
interface Referring<Own extends OwnEvent> {
  readonly kind: Kind;
  readonly own: readonly Own[];
}

interface ReferredRow {
  readonly key: string;
  readonly tableId: number;
  readonly events: number;
  /** Its value in the column that stands for the row. */
  readonly value: string | null;
  /** Whether the log has anything of it that its table may no longer have. */
  readonly hasPast: boolean;
}

/** @returns One event for each row that is still in doubt. That leads the next call there. */
export async function nameReferred<Own extends OwnEvent>(
  slowQuery: Query,
  kinds: Kinds,
  { kind, own }: Referring<Own>,
  left: Leftovers,
): Promise<Own[]> {
  const ids = lookupOf(own.map(({ id }) => id));
  const leads = new Set<number | undefined>();
  for (const [goal, sources] of await readReferences(slowQuery, kinds, own)) {
    const persons = personsOf(goal);
    if (goal.tables.at(-1)?.isNobodys === true && persons.length === 0) continue;
    if (hasOwners(kinds, goal, kind)) continue;
    const referrers = await readReferrers(slowQuery, kinds, goal, sources, { kind, own });
    if (referrers.size === 0) continue;
    const keys = lookupOf(referrers.keys());
    const shared = await readShared(slowQuery, kinds, kind, sources, [keys, ids]);
    const column = persons.find((each) => standsForRow(goal, each) && !isOfKind(kinds, each, kind));
    for (const { key, tableId, events, value, hasPast } of await readRows(slowQuery, goal, column, [keys, ids])) {
      const name = column === undefined || value === null ? key : `${value} of ${kinds.nameOf(column.kind)}`;
      if (shared.has(key)) left.add("in-use", tableId, undefined, events);
      else left.add(hasPast ? "referred" : "in-use", tableId, name, events);
      if (hasPast && !shared.has(key) && !left.keeps("referred")) leads.add(referrers.get(key));
    }
  }
  return own.filter(({ id }) => leads.has(id));
}

/**
 * Returns the ids of the events of all rows to which a person's events refer. No later event or
 * setting may end a hold, so it asks neither who else refers there, nor whether a table is
 * nobody's.
 */
export async function referredEvents(
  slowQuery: Query,
  kinds: Kinds,
  referring: Referring<OwnEvent>,
): Promise<number[]> {
  const ids: number[][] = [];
  for (const [goal, sources] of await readReferences(slowQuery, kinds, referring.own)) {
    const referrers = await readReferrers(slowQuery, kinds, goal, sources, referring);
    if (referrers.size === 0) continue;
    const isOpen = hasOwners(kinds, goal, referring.kind) ? "e.is_erasable is not true" : "true";
    const [found] = await slowQuery<{ ids: number[] | null }>(
      `select array_agg(distinct id) as ids from events as e, ${keysIn(goal)}
       where ${isIn(goal.tables)} and ${isOpen} and $1::jsonb ? key`,
      lookupOf(referrers.keys()),
    );
    ids.push(found?.ids ?? []);
  }
  return ids.flat();
}

/** @returns For each key of the goal to which these events refer, the id of the last that does. */
async function readReferrers(
  slowQuery: Query,
  kinds: Kinds,
  goal: End,
  sources: ReadonlySet<End>,
  { kind, own }: Referring<OwnEvent>,
): Promise<Map<string, number>> {
  const referrers = new Map<string, number>();
  for (const source of sources) {
    // Neither the person nor another one of the same kind is an address.
    if (namesKind(kinds, source, kind) || namesKind(kinds, goal, kind)) continue;
    const ids = own.flatMap(({ id, tableId }) => (source.tables.some((each) => each.id === tableId) ? id : []));
    if (ids.length === 0) continue;
    const rows = await slowQuery<{ key: string; id: number }>(
      `select key, max(id) as id from events as e, ${keysIn(source)}
       where id = any(array(select json_array_elements_text($1::json)::bigint)) and key is not null group by 1`,
      ids,
    );
    for (const { key, id } of rows) referrers.set(key, Math.max(id, referrers.get(key) ?? 0));
  }
  return referrers;
}

type Lookups = [keys: Lookup, ownIds: Lookup];

/** @returns Those of the keys to which an event of another person of that kind refers. */
async function readShared(slowQuery: Query, kinds: Kinds, kind: Kind, sources: ReadonlySet<End>, lookups: Lookups) {
  const shared = new Set<string>();
  for (const source of sources) {
    for (const table of source.tables) {
      const person = table.columns.find((each) => each.role === "person" && isOfKind(kinds, each, kind));
      if (person === undefined) continue;
      const columns = [{ slot: person.slot, names: new Set([person.name]) }];
      const rows = await slowQuery<{ key: string }>(
        `select distinct key from events as e, ${keysIn(source)}
         where ${isIn([table])} and $1::jsonb ? key and not $2::jsonb ? id::text
           and coalesce(e.persons[1], e.persons[2], ${keySql(columns, "after")}, ${keySql(columns, "before")}) is not null`,
        ...lookups,
      );
      for (const { key } of rows) shared.add(key);
    }
  }
  return shared;
}

function readRows(slowQuery: Query, goal: End, column: Column | undefined, lookups: Lookups) {
  const columns = column && [{ slot: column.slot, names: new Set([column.name]) }];
  const value = columns
    ? `case n when 1 then ${keySql(columns, "after")} else ${keySql(columns, "before")} end`
    : "null::text";
  const watched = goal.tables.filter(({ isWatched }) => isWatched);
  return slowQuery<ReferredRow>(
    `select key, max(${TABLE_ID}) as "tableId", count(distinct id) as events, max(${value}) as value,
       (bool_or(n = 2 or copies < 0) or count(distinct md5(after::text)) > 1 or not bool_or(${isIn(watched)})
         or min(id) < (select max(id) from events as e where what = 'truncate' and ${isIn(goal.tables)})) is true as "hasPast"
     from events as e, ${keysIn(goal)}
     where ${isIn(goal.tables)} and $1::jsonb ? key and not $2::jsonb ? id::text group by 1 order by 1`,
    ...lookups,
  );
}

/** Whether the settings give the rows to persons of this kind, or to those of another table. */
function hasOwners(kinds: Kinds, goal: End, kind: Kind): boolean {
  const isForeign = (column: Column): boolean =>
    !standsForRow(goal, column) && kinds.rootsOf(column.kind).some(({ table }) => table !== column.table);
  const persons = personsOf(goal);
  return persons.length > 0 && persons.every((column) => isOfKind(kinds, column, kind) || isForeign(column));
}

/** The columns that have been the person. The current one is the first. */
function personsOf({ tables }: End): Column[] {
  const columns = tables.at(-1)?.columns ?? [];
  return (["person", "former"] as const).flatMap((wanted) => columns.filter(({ role }) => role === wanted));
}

function standsForRow(end: End, column: Column): boolean {
  return isWhole(end, column) || column.isUnique || isOwnKey(column);
}

function namesKind(kinds: Kinds, end: End, kind: Kind): boolean {
  return end.tables.some(({ columns }) => columns.some((each) => isWhole(end, each) && isOfKind(kinds, each, kind)));
}

function isWhole({ columns }: End, { slot }: Column): boolean {
  return columns.length === 1 && columns[0]?.slot === slot;
}

function isOfKind(kinds: Kinds, column: Column, kind: Kind): boolean {
  return column.kind === kind || kinds.sharesRoot(column.kind, kind);
}

/** The key after the change has `n` = 1, and that before it has `n` = 2. */
function keysIn({ columns }: End): string {
  return `unnest(array[${keySql(columns, "after")}, ${keySql(columns, "before")}]) with ordinality as keys (key, n)`;
}

function isIn(tables: readonly Table[]): string {
  return `${TABLE_ID} = any('{${tables.map(({ id }) => id)}}')`;
}

/** PostgreSQL finds a name in a JSON object quickly, and no plan then depends on statistics. */
type Lookup = Record<string, 0>;

function lookupOf(values: Iterable<string | number>): Lookup {
  return Object.fromEntries([...values].map((value) => [value, 0]));
}
