/**
 * Reads the foreign keys that the tables of the log have had among each other. Events outlast a
 * dropped key, column or table, so the settings remember each key (`references` in sql/persons.ts).
 */

import { literal, type Query } from "./database.js";
import type { Kinds, Table } from "./kinds.js";

/** One end of a foreign key. */
export interface End {
  /** Its table, and those that have replaced it or inherit from it. The newest is the last. */
  readonly tables: readonly Table[];
  /** Only the events of release 0.3.0 need the names. */
  readonly columns: readonly { readonly slot: number; readonly names: Set<string> }[];
}

interface StoredEnd {
  readonly id: number;
  readonly slots: readonly number[];
  readonly names: readonly string[];
}

/**
 * @param events - It asks the catalog too for their tables, in case no relay has seen a new key.
 * @returns For each key to which anything refers, the ends that do.
 */
export async function readReferences(
  query: Query,
  kinds: Kinds,
  events: readonly { readonly tableId: number | null }[],
): Promise<Map<End, Set<End>>> {
  const stored = await query<{ from: StoredEnd; to: StoredEnd }>(
    `select own->'from' as "from", own->'to' as "to" from (
       select jsonb_array_elements(settings->'references') from tables union
       select references_of(id, settings) from tables where $1::jsonb @> to_jsonb(id) and ended is distinct from 'drop'
     ) as found (own) order by own`,
    [...new Set(events.map(({ tableId }) => tableId))],
  );
  const ends = new Map<string, End>();
  const endOf = ({ id, slots, names }: StoredEnd): End => {
    const family = kinds.tables.get(id)?.family;
    const end = ends.get(`${family} ${slots}`) ?? {
      tables: [...kinds.tables.values()].filter((each) => each.family === family),
      columns: slots.map((slot) => ({ slot, names: new Set<string>() })),
    };
    ends.set(`${family} ${slots}`, end);
    for (const [index, name] of names.entries()) end.columns[index]?.names.add(name);
    return end;
  };
  const references = new Map<End, Set<End>>();
  for (const { from, to } of stored)
    references.set(endOf(to), (references.get(endOf(to)) ?? new Set<End>()).add(endOf(from)));
  return references;
}

/**
 * The key in one row of the event `e`, as text. It is null if a part of it is. Both ends give the
 * same text, also if only one of them is padded, or is a number.
 */
export function keySql(columns: End["columns"], row: "before" | "after"): string {
  const cells = columns.map(({ slot, names }) => {
    const old = [...names].map((name) => `old_rows(e)->'${row}'->>${literal(name)}`);
    return `rtrim(case when e.table_id is null then coalesce(${old.join(", ")}) else e.${row}[${slot}]::json #>> '{}' end)`;
  });
  return cells.join(" || ', ' || ");
}
