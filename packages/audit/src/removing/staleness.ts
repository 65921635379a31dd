/**
 * Says whether a migration may have changed what the query of a hold means (docs/spec/audit-log.md
 * §5). A query about a column that no longer exists does not fail. It only selects nothing.
 */
import { actionClues, eventsSql } from "../events/search.js";
import type { OpenLog } from "../log.js";
import type { Selection } from "./selection.js";

export interface TableShape {
  readonly id: number;
  readonly table: string;
  /** Each name that it has had, without the schema. */
  readonly names: readonly string[];
  readonly ended: string | null;
  /** The last comparison that has found rows which differ from their events. */
  readonly found: number | null;
  /** The labels of its enums, and the members of its composite types. */
  readonly labels: readonly string[];
  readonly columns: readonly { readonly name: string; readonly person: boolean }[];
}

/** For the id of each table on which a query depends, what must stay as it is. */
export type Shapes = Readonly<Record<string, { readonly isWhole: boolean; readonly shape: string }>>;

export function readShapes({ slowQuery }: OpenLog): Promise<readonly TableShape[]> {
  // A type of the application has another oid after a restore.
  return slowQuery(
    `select id, settings->>'table' as table, array(select (parse_ident(unnest(names)))[2]) as names, ended, found,
       array(select regexp_replace(jsonb_array_elements_text(seen->'shape'->3), '^[0-9]+ ', '') order by 1) as labels, array(
       select json_build_object('slot', slot, 'name', name, 'type', builtin(type), 'omit', omit, 'person', person)
       from columns_in(settings)) as columns
     from tables left join (
       select table_id as id, max(id) as found from ${eventsSql(actionClues("settled"))} as e
       where what = 'settled' and notice::jsonb->'found' <> '0' group by 1) as last using (id)`,
  );
}

/**
 * A query depends on all of a table that it names or selects from. Of each other table, it depends
 * on the columns that it names.
 */
export function shapesFor(
  selection: Selection,
  tables: readonly TableShape[],
  selectsFrom: readonly unknown[],
): Shapes {
  const entries = tables.flatMap((table) => {
    const isWhole = selectsFrom.includes(table.id) || table.names.some((name) => mentions(selection, name));
    const shape = shapeOf(selection, table, isWhole);
    return shape === "[]" ? [] : [[table.id, { isWhole, shape }] as const];
  });
  return Object.fromEntries(entries);
}

/** Names the holds that a migration has made stale. It runs none of their queries. */
export async function outdatedHolds(log: OpenLog): Promise<string[]> {
  const holds = await log.query<{ name: string; selection: string; shapes: Shapes }>(
    "select name, own->>'selection' as selection, own->'shapes' as shapes from holds as h, to_jsonb(h) as own where own->>'selection' is not null",
  );
  const tables = holds.length === 0 ? [] : await readShapes(log);
  return holds.flatMap(({ name, selection, shapes }) =>
    alteredSince(JSON.parse(selection), tables, shapes).length > 0 ? name : [],
  );
}

/** Names the tables that are no longer as the query knew them. */
export function alteredSince(selection: Selection, tables: readonly TableShape[], shapes: Shapes): string[] {
  return tables.flatMap((table) => {
    const known = shapes[table.id];
    return known === undefined || known.shape === shapeOf(selection, table, known.isWhole) ? [] : table.table;
  });
}

function shapeOf(selection: Selection, { table, ended, found, labels, columns }: TableShape, isWhole: boolean): string {
  if (isWhole) return JSON.stringify({ table, ended, found, labels, columns });
  const hasPerson = mentions(selection, "person");
  return JSON.stringify(columns.filter(({ name, person }) => mentions(selection, name) || (person && hasPerson)));
}

function mentions({ select, values = [] }: Selection, name: string): boolean {
  const word = new RegExp(String.raw`(?<!\w)${name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")}(?!\w)`, "i");
  return [select, ...values].some((text) => word.test(text));
}
