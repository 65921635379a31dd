/**
 * Reads the foreign keys that the tables of the log have had among each other, and follows them in
 * events. Events outlast a dropped key, column or table, so the settings remember each key
 * (`references` in sql/persons.ts).
 */

import { literal, type Query } from "../database.js";
import { TABLE_ID } from "../events/content.js";
import { indexAll } from "../events/indexer.js";
import { actionClues, eventsSql, scopeOf, someEventsSql, tableClues } from "../events/search.js";
import type { OpenLog } from "../log.js";
import { LIST } from "../sql/indexing.js";
import { isOwnKey } from "./claims.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";

/** Each step along foreign keys searches the log again, and a chain of rows can have any length. */
export const STEPS_MAX = 8;

interface KeyColumn {
  readonly slot: number;
  /** Only the events of release 0.3.0 need these. */
  readonly names: readonly string[];
}

/** One end of a foreign key. */
export interface End {
  /** Its table, and those that have replaced it or inherit from it. The newest is the last. */
  readonly tables: readonly Table[];
  readonly columns: readonly KeyColumn[];
  readonly wasOmitted: boolean;
}

/** A key, and all that refers to it. */
export interface Reference {
  readonly goal: End;
  readonly sources: readonly End[];
  /** Whether equal keys can differ in case, or in the zeros after a decimal point. */
  readonly isLoose: boolean;
}

export interface RowEvent {
  readonly id: number;
  readonly tableId: number | null;
}

interface StoredEnd {
  readonly id: number;
  readonly slots: readonly number[];
  readonly names: readonly string[];
  readonly isLoose: boolean;
}

/** It asks the catalog too, in case no relay has seen a new key yet, and indexes each key. */
export async function readReferences(log: OpenLog, kinds: Kinds): Promise<Reference[]> {
  const { slowQuery } = log;
  const stored = await slowQuery<{ from: StoredEnd; to: StoredEnd }>(
    `select own->'from' as "from", own->'to' as "to" from (
       select jsonb_array_elements(settings->'references') from tables union
       select references_of(id, settings) from tables where ended is distinct from 'drop'
     ) as found (own) order by own`,
  );
  if (stored.length === 0) return [];
  const omitted = await slowQuery<{ id: number; name: string }>(
    `select distinct table_id as id, jsonb_array_elements_text(layout::jsonb->'omitted') as name
     from ${eventsSql(actionClues("watch", "alter"))} as e where notice is not null and what in ('watch', 'alter')`,
  );
  const familyOf = ({ id }: { id: number }) => kinds.tables.get(id)?.family;
  const nameOf = (end: StoredEnd): string => `${familyOf(end)} ${end.slots}`;
  const endOf = (versions: readonly StoredEnd[], [first] = versions): End => {
    const family = first && familyOf(first);
    const namesAt = (index: number) => [...new Set(versions.flatMap(({ names }) => names[index] ?? []))];
    return {
      tables: [...kinds.tables.values()].filter((each) => each.family === family),
      columns: (first?.slots ?? []).map((slot, index) => ({ slot, names: namesAt(index) })),
      wasOmitted: omitted.some(
        (each) => familyOf(each) === family && versions.some(({ names }) => names.includes(each.name)),
      ),
    };
  };
  const references = grouped(stored, ({ to }) => nameOf(to)).map((keys) => ({
    goal: endOf(keys.map(({ to }) => to)),
    sources: grouped(keys, ({ from }) => nameOf(from)).map((own) => endOf(own.map(({ from }) => from))),
    isLoose: keys.some(({ from, to }) => from.isLoose || to.isLoose),
  }));
  await indexAll(
    log,
    references.flatMap(({ goal, sources }) => [goal, ...sources].flatMap(scopesOf)),
  );
  return references;
}

function grouped<Item>(items: readonly Item[], nameOf: (item: Item) => string): Item[][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) groups.set(nameOf(item), [...(groups.get(nameOf(item)) ?? []), item]);
  return [...groups.values()];
}

/** Leaves out the keys of this kind, because neither the person nor a peer is an address. */
export function leadingAway(kinds: Kinds, references: readonly Reference[], kind: Kind): Reference[] {
  const names = (end: End): boolean => columnsOf(end).some((column) => isOfKind(kinds, column, kind));
  return references.flatMap((each) =>
    names(each.goal) ? [] : { ...each, sources: each.sources.filter((source) => !names(source)) },
  );
}

/** Also leaves out the tables that have always been nobody's. */
export function mayBePersonal(kinds: Kinds, references: readonly Reference[], kind: Kind): Reference[] {
  const isNobodys = (goal: End): boolean => goal.tables.at(-1)?.isNobodys === true && personsOf(goal).length === 0;
  return leadingAway(kinds, references, kind).filter(({ goal }) => !isNobodys(goal));
}

/** Whether the settings give the rows to persons of this kind, or to those of another table. */
export function hasOwners(kinds: Kinds, goal: End, kind: Kind): boolean {
  const isForeign = (column: Column): boolean =>
    !standsForRow(goal, column) && kinds.rootsOf(column.kind).some(({ table }) => table !== column.table);
  const persons = personsOf(goal);
  return persons.length > 0 && persons.every((column) => isOfKind(kinds, column, kind) || isForeign(column));
}

/** The columns that have been the person. The current one is the first. */
export function personsOf({ tables }: End): Column[] {
  const columns = tables.at(-1)?.columns ?? [];
  return (["person", "former"] as const).flatMap((wanted) => columns.filter(({ role }) => role === wanted));
}

export function standsForRow(end: End, column: Column): boolean {
  return columnsOf(end).includes(column) || column.isUnique || isOwnKey(column);
}

/** Whether the row to which this end refers has been the person of its table. */
export function isChild(source: End): boolean {
  return columnsOf(source).some(({ role }) => role !== "other");
}

/** A part of a key says nothing about the whole, so this has only a key of one column. */
function columnsOf({ tables, columns: [first, ...others] }: End): Column[] {
  return tables.flatMap(({ columns }) => columns.filter(({ slot }) => slot === first?.slot && others.length === 0));
}

export function isOfKind(kinds: Kinds, column: Column, kind: Kind): boolean {
  return column.kind === kind || kinds.sharesRoot(column.kind, kind);
}

export function isAmong({ tables }: End, ids: { has(id: number): boolean }): boolean {
  return tables.some(({ id }) => ids.has(id));
}

/** @returns For each key of the goal to which these events refer, the id of the last that does. */
export async function readReferrers(
  slowQuery: Query,
  reference: Reference,
  events: readonly RowEvent[],
): Promise<Map<string, number>> {
  const given = `(select e.* from json_array_elements_text($1::json) as own,
    lateral (select * from events where id = own::bigint limit 1) as e)`;
  const referrers = new Map<string, number>();
  for (const source of reference.sources) {
    const ids = events.flatMap(({ id, tableId }) => (source.tables.some((each) => each.id === tableId) ? id : []));
    if (ids.length === 0) continue;
    const rows = await slowQuery<{ key: string; id: number }>(
      `select key, max(id) as id from ${keysSql(reference, source, given)} and key is not null group by 1`,
      ids,
    );
    for (const { key, id } of rows) referrers.set(key, Math.max(id, referrers.get(key) ?? 0));
  }
  return referrers;
}

/**
 * What follows `from`, up to a first condition. It has each event `e` of this end twice: with the
 * key after the change and `n` = 1, and with the key before it. `key` is the same at both ends, and
 * `spelling` is as the row has it.
 * @param events - Default: all of these tables.
 */
export function keysSql(
  { isLoose }: Reference,
  { tables, columns }: End,
  events = eventsSql(tableClues(tables)),
): string {
  const zeros = `'[.]0*(?=,|$)|([.][0-9]*[1-9])0+(?=,|$)', ${literal("\\1")}, 'g'`;
  return `${events} as e, unnest(array[${cellsSql(columns)}]) with ordinality as keys (spelling, n),
    lateral (select ${isLoose ? `regexp_replace(lower(spelling), ${zeros})` : "spelling"}) as folded (key)
    where ${inTablesSql(tables)}`;
}

/** Like `keysSql`, for the keys in `$1`. That is a result of `lookupOf`. */
export function chosenKeysSql(reference: Reference, end: End): string {
  const values = { sql: "array(select jsonb_object_keys($1::jsonb))", scopes: scopesOf(end) };
  return `${keysSql(reference, end, eventsSql({ values, lists: [LIST.release030] }))} and $1::jsonb ? key`;
}

/**
 * Selects keys of `$1` that an event of this end has, if it meets a condition. It stops at the
 * first such event, because millions can refer to one row. It may miss a key.
 * @param skipped - So many such events are not yet enough.
 */
export function provenKeysSql(reference: Reference, end: End, where = "true", skipped = 0): string {
  const events = someEventsSql({ sql: "array[wanted]", scopes: scopesOf(end) });
  return `select wanted as key from jsonb_object_keys($1::jsonb) as wanted,
    lateral (select from ${keysSql(reference, end, events)} and key = wanted and ${where} offset ${skipped} limit 1) as proof`;
}

/** The index finds a key by its last column. */
function scopesOf({ tables, columns }: End): number[] {
  return tables.flatMap(({ id }) => columns.slice(-1).map(({ slot }) => scopeOf(id, slot)));
}

/** The text of these columns after the event `e`, and that before it. It is null if a part is. */
export function cellsSql(columns: readonly KeyColumn[]): string {
  const cell = (row: string, { slot, names }: KeyColumn): string => {
    const old = names.map((name) => `old_rows(e)->'${row}'->>${literal(name)}`);
    return `rtrim(case when e.table_id is null then coalesce(${old.join(", ")}) else e.${row}[${slot}]::json #>> '{}' end)`;
  };
  return ["after", "before"].map((row) => columns.map((column) => cell(row, column)).join(" || ', ' || ")).join(", ");
}

export function inTablesSql(tables: readonly Table[]): string {
  return `${TABLE_ID} = any('{${tables.map(({ id }) => id)}}')`;
}

/** PostgreSQL finds a name in a JSON object quickly, and no plan then depends on statistics. */
export function lookupOf(values: Iterable<string | number>): Record<string, 0> {
  return Object.fromEntries([...values].map((value) => [value, 0]));
}
