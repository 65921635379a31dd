/**
 * Names the rows to which a person's rows refer, and that may be that person's data too. The
 * catalog cannot tell an address from a country, so `erase` takes none of them.
 */

import type { Query } from "../database.js";
import { TABLE_ID } from "../events/content.js";
import { actionClues, eventsSql } from "../events/search.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";
import { COUNTED_EVENTS_MAX, type Leftovers, UNCOUNTED } from "./left.js";
import {
  cellsSql,
  chosenKeysSql,
  type End,
  hasOwners,
  inTablesSql,
  isOfKind,
  lookupOf,
  mayBePersonal,
  personsOf,
  provenKeysSql,
  type Reference,
  type RowEvent,
  readReferrers,
  STEPS_MAX,
  standsForRow,
} from "./references.js";

/** The events that count as the person's so far. */
interface Walk {
  readonly slowQuery: Query;
  readonly kinds: Kinds;
  readonly kind: Kind;
  /** Each has the id of the person's own event that leads to it. */
  readonly reached: Map<number, RowEvent & { readonly lead: number }>;
}

interface ReferredRow {
  readonly key: string;
  /** What the user must erase to take it. */
  readonly name: string;
  readonly events: readonly RowEvent[];
  /** Whether the log has anything of it that its table may no longer have. */
  readonly hasPast: boolean;
}

/** @returns One event for each row that is still in doubt. That leads the next call there. */
export async function nameReferred<Own extends RowEvent>(
  slowQuery: Query,
  kinds: Kinds,
  { kind, own, all }: { readonly kind: Kind; readonly own: readonly Own[]; readonly all: readonly Reference[] },
  left: Leftovers,
): Promise<Own[]> {
  const reached = new Map(own.map(({ id, tableId }) => [id, { id, tableId, lead: id }]));
  const walk: Walk = { slowQuery, kinds, kind, reached };
  const references = mayBePersonal(kinds, all, kind);
  const [leads, shared] = [new Set<number>(), new Set<number>()];
  for (let step = 1, known = 0; step <= STEPS_MAX && known < reached.size; step++) {
    const open = [...reached.values()].slice(known);
    known = reached.size;
    for (const reference of references) {
      const referrers = await readReferrers(slowQuery, reference, open);
      for (const key of await readBusyShared(walk, reference, [...referrers.keys()])) {
        referrers.delete(key);
        left.add("shared-row", reference.goal.tables.at(-1)?.id ?? null, undefined, 0, UNCOUNTED);
      }
      const rows = referrers.size === 0 ? [] : await readRows(walk, reference, [...referrers.keys()]);
      if (rows.length === 0) continue;
      const others = await readOthers(walk, reference, [...referrers.keys()]);
      for (const { key, name, events, hasPast } of rows) {
        const { isShared = false, tables = [] } = others.get(key) ?? {};
        const tableId = events.at(-1)?.tableId ?? null;
        if (isShared) {
          const fresh = events.filter(({ id }) => !shared.has(id));
          for (const { id } of fresh) shared.add(id);
          if (fresh.length > 0) left.add("shared-row", tableId, undefined, fresh.length);
          continue;
        }
        const lead = reached.get(referrers.get(key) ?? 0)?.lead ?? 0;
        for (const event of events) reached.set(event.id, { ...event, lead });
        // More rows may follow the last step. The erasure of this row then names them.
        const why = hasPast || step === STEPS_MAX ? "referred" : "live-row";
        const remark = tables.length > 0 ? `Rows of ${tables.join(", ")} refer there too` : undefined;
        left.add(why, tableId, name, events.length, remark);
        if (why === "referred" && !left.keeps(why)) leads.add(lead);
      }
    }
  }
  return own.filter(({ id }) => leads.has(id));
}

/** Finds the shared rows that have too many events to count, such as a product with its stock. */
async function readBusyShared(walk: Walk, reference: Reference, keys: readonly string[]): Promise<string[]> {
  const { slowQuery, kinds, kind, reached } = walk;
  const { goal } = reference;
  if (keys.length === 0 || hasOwners(kinds, goal, kind)) return [];
  const sql = provenKeysSql(reference, goal, `n = 1 and ${isFreshSql(walk, goal)}`, COUNTED_EVENTS_MAX);
  const busy = (await slowQuery<{ key: string }>(sql, lookupOf(keys), lookupOf(reached.keys()))).map(({ key }) => key);
  const others = await readOthers(walk, reference, busy);
  return busy.filter((key) => others.get(key)?.isShared);
}

/**
 * Finds who else refers to these keys. Only another person of this kind makes a row shared, or
 * another row of a table that lies on the way. The rows of any other table may be this person's.
 */
async function readOthers(walk: Walk, reference: Reference, keys: readonly string[]) {
  const { slowQuery, reached } = walk;
  const others = new Map<string, { isShared: boolean; tables: string[] }>();
  const passed = new Set([...reached.values()].flatMap(({ id, lead, tableId }) => (id === lead ? [] : tableId)));
  const ends = reference.sources.flatMap((source) =>
    source.tables.map((table) => {
      const person = personIn(walk, table);
      const shares = person
        ? `coalesce(e.persons[1], e.persons[2], ${columnSql(person)}) is not null`
        : passed.has(table.id);
      return { table, end: { ...source, tables: [table] }, shares };
    }),
  );
  const isOther = "not $2::jsonb ? id::text";
  const read = async <Row>(sql: string): Promise<readonly Row[]> => {
    const open = keys.filter((key) => others.get(key)?.isShared !== true);
    return open.length === 0 ? [] : slowQuery<Row>(sql, lookupOf(open), lookupOf(reached.keys()));
  };
  // One event shows that a row is shared, and then the others do not matter.
  for (const { end, shares } of ends.filter(({ shares }) => shares !== false))
    for (const { key } of await read<{ key: string }>(provenKeysSql(reference, end, `${isOther} and ${shares}`)))
      others.set(key, { isShared: true, tables: [] });
  for (const { table, end, shares } of ends) {
    const sql = `select key, bool_or(${shares}) as "isShared" from ${chosenKeysSql(reference, end)} and ${isOther} group by 1`;
    for (const { key, isShared } of await read<{ key: string; isShared: boolean }>(sql))
      others.set(key, { isShared, tables: [...new Set([...(others.get(key)?.tables ?? []), table.table])] });
  }
  return others;
}

async function readRows(walk: Walk, reference: Reference, keys: readonly string[]): Promise<ReferredRow[]> {
  const { slowQuery, kinds, kind, reached } = walk;
  const { goal } = reference;
  const column = personsOf(goal).find((each) => standsForRow(goal, each) && !isOfKind(kinds, each, kind));
  const isFresh = isFreshSql(walk, goal);
  const persons = ["e.persons[1]", "e.persons[2]", ...personsOf(goal).map(columnSql)];
  const isFree = hasOwners(kinds, goal, kind) ? `bool_and(coalesce(${persons.join(", ")}) is null)` : "true";
  const truncates = eventsSql(actionClues("truncate"));
  const watched = goal.tables.filter(({ isWatched }) => isWatched);
  const rows = await slowQuery<ReferredRow & { value: string | null }>(
    `select key, min(spelling) as name, min(${column ? `(array[${columnSql(column)}])[n]` : "null"}) as value,
       jsonb_agg(distinct jsonb_build_object('id', id, 'tableId', ${TABLE_ID})) filter (where ${isFresh}) as events,
       (bool_or(n = 2 or copies < 0) or count(distinct md5(after::text)) > 1 or not bool_or(${inTablesSql(watched)})
         or min(id) < (select max(id) from ${truncates} as e where what = 'truncate' and ${inTablesSql(goal.tables)})) is true as "hasPast"
     from ${chosenKeysSql(reference, goal)} group by 1 having bool_or(${isFresh}) and ${isFree} order by 1`,
    lookupOf(keys),
    lookupOf(reached.keys()),
  );
  return rows.map(({ value, ...row }) =>
    column === undefined || value === null ? row : { ...row, name: `${value} of ${kinds.nameOf(column.kind)}` },
  );
}

/** It leaves out the events in `$2`. An event that has a person of this kind is judged by that. */
function isFreshSql(walk: Walk, goal: End): string {
  const owner = personIn(walk, goal.tables.at(-1));
  return `not $2::jsonb ? id::text and ${owner ? `coalesce(${columnSql(owner)}) is null` : "true"}`;
}

function personIn({ kinds, kind }: Walk, table: Table | undefined): Column | undefined {
  return table?.columns.find((column) => column.role === "person" && isOfKind(kinds, column, kind));
}

function columnSql({ slot, name }: Column): string {
  return cellsSql([{ slot, names: [name] }]);
}
