/** Reads what the catalog and the settings say about the columns that can name a person. */
import type { Query } from "../database.js";

/** The unique column at which a chain of foreign keys ends. */
export interface Root {
  readonly table: string;
  /** The name of the table without its schema. */
  readonly name: string;
  readonly column: string;
  readonly isPrimary: boolean;
}

/** What `naming_columns` in `sql/persons.ts` says about a column. */
export interface ColumnFacts {
  readonly slot: number;
  readonly name: string;
  readonly role: "person" | "former" | "other";
  readonly isPresent: boolean;
  /** Whether a row in the log shows the value as a user names it, apart from padding. */
  readonly isPlain: boolean;
  readonly isPadded: boolean;
  /** With a foreign key, it gives each person at most one row. */
  readonly isUnique: boolean;
  /** The `kind` in its new events, and in all that it has made. */
  readonly label: string;
  readonly labels: readonly string[];
  readonly isStated: boolean;
  readonly isMoved: boolean;
  readonly roots: readonly (Root | null)[];
}

interface ForeignKey {
  readonly columns: readonly string[];
  /** The table that it names, and those to which foreign keys lead from there. */
  readonly table: string;
  readonly reaches: readonly string[];
}

export interface TableFacts {
  readonly id: number;
  readonly table: string;
  readonly names: readonly string[];
  /** Tables that have taken their settings from each other have the same one. */
  readonly family: string;
  readonly isWatched: boolean;
  readonly isNobodys: boolean;
  /** The slots of its primary key, and those of the columns that events leave out. */
  readonly key: readonly number[];
  readonly omitted: readonly number[];
  /** A new column is the person, or is omitted, if it takes one of these names. */
  readonly personNames: readonly string[];
  readonly omittedNames: readonly string[];
  /** The name of another column that has taken an earlier name of the person. */
  readonly rival: string | null;
  /** The id of its first event. */
  readonly floor: number;
  /** The highest slot in that event. */
  readonly firstTop: number | null;
  /** The tables to which its foreign keys have led while it had no person. */
  readonly reaches: readonly string[];
  readonly foreignKeys: readonly ForeignKey[];
  /** For each slot that has been the person, the last root that it has had. */
  readonly lastRoots: Readonly<Record<number, Root | null>> | null;
  /** The tables to which foreign keys lead from the roots of its persons. */
  readonly rootReaches: readonly string[];
  readonly columns: readonly ColumnFacts[];
}

export async function readTableFacts(query: Query): Promise<TableFacts[]> {
  const tables = await query<TableFacts>(
    `select id, coalesce(case when ended is distinct from 'drop' then relation_of(t)::regclass::text end, settings->>'table') as table,
       (select jsonb_object_agg(key, value->'root') from jsonb_each(settings->'persons')) as "lastRoots",
       names, encode(sha256(convert_to(settings->>'secret', 'UTF8')), 'hex') as family,
       ended is null as "isWatched", settings @> '{"isNobodys": true}' as "isNobodys", key_in(settings) as key, floor,
       array(select jsonb_array_elements_text(settings->'reached') union
         select reached_from(relation_of(t))::regclass::text where ended is null and settings->'person' = '[]') as reaches,
       (select max((own->>'slot')::int) from (select layout from events as e where e.id = t.floor limit 1) as e,
         jsonb_array_elements(layout::jsonb->'columns') as own) as "firstTop",
       array(select slot from columns_in(settings) where omit) as omitted,
       settings->'person' as "personNames",
       settings->'omit' || coalesce(jsonb_path_query_array(settings->'undecided', '$.*'), '[]') as "omittedNames", rival_in(settings) as rival,
       array(select jsonb_build_object('columns', own, 'table', confrelid::regclass::text,
           'reaches', array(select reached_from(confrelid)::regclass::text))
         from (select distinct confrelid, array(select attname::text from pg_attribute
             where attrelid = conrelid and attnum = any(conkey) order by 1) as own
           from parts_of(relation_of(t)) join pg_constraint on conrelid = part and contype = 'f' and conparentid = 0
           where ended is null) as each_key) as "foreignKeys",
       array(select reached_from((root->>'oid')::oid)::regclass::text
         from unnest(columns) as own, jsonb_array_elements(own->'roots') as root where own->>'role' <> 'other') as "rootReaches",
       columns
     from tables as t, naming_columns(t) as columns order by id`,
  );
  return withoutIdleKeys(tables.map(withLastRoots));
}

/**
 * Most migrations drop the constraints of a column before they replace it. If the new column has
 * the same root, that is as if the old one had got its constraints back.
 */
function withLastRoots(table: TableFacts): TableFacts {
  const { columns, lastRoots } = table;
  const withRoot = (old: ColumnFacts): ColumnFacts => {
    const last = lastRoots?.[old.slot];
    if (last == null || rootOf(old) !== undefined) return old;
    for (const successor of columns.filter((each) => isReplacedBy(table, old, each))) {
      const root = rootOf(successor);
      if (root?.table !== last.table) continue;
      // A primary key may have been renamed, to make room for its successor.
      const isOwnKey = root.table === table.table && root.column === successor.name && root.isPrimary && last.isPrimary;
      if (isOwnKey || root.column === last.column)
        return { ...old, roots: [isOwnKey ? { ...root, column: old.name } : root] };
    }
    return old;
  };
  return { ...table, columns: columns.map(withRoot) };
}

/** A migration has dropped the old column, and has given one of its names to the new one. */
export function isReplacedBy(
  { personNames }: TableFacts,
  old: ColumnFacts,
  { slot, role, name }: ColumnFacts,
): boolean {
  const hasName = name === old.name || [name, old.name].every((each) => personNames.includes(each));
  return !old.isPresent && slot !== old.slot && role !== "other" && hasName;
}

/** Most keys name no person. One counts only if a column of persons leads to it, or names it. */
function withoutIdleKeys(tables: readonly TableFacts[]): TableFacts[] {
  const persons = tables.flatMap(({ columns }) => columns.filter(({ role }) => role !== "other"));
  const used = new Set(persons.flatMap(({ roots }) => roots.flatMap((root) => (root === null ? [] : idOf(root)))));
  const stated = new Set(persons.flatMap(({ isStated, label }) => (isStated ? label : [])));
  const isUsed = (root: Root) =>
    used.has(idOf(root)) || stated.has(idOf(root)) || (root.isPrimary && stated.has(root.name));
  return tables.map((table) => ({
    ...table,
    columns: table.columns.filter((column) => {
      const root = rootOf(column);
      return column.role !== "other" || (root !== undefined && isUsed(root));
    }),
  }));
}

/** Each tenant can have the same value in a part of a key, and a lost root may have become one. */
export function mayBeMixed({ key, lastRoots }: TableFacts, { slot, roots, isMoved, isPresent }: ColumnFacts): boolean {
  const isPartOfKey = key.length > 1 && key.includes(slot);
  return isMoved || isPartOfKey || (isPresent && lastRoots?.[slot] != null) || roots.filter(Boolean).length > 1;
}

export function rootOf({ roots, isMoved }: ColumnFacts): Root | undefined {
  return roots.length === 1 && !isMoved ? (roots[0] ?? undefined) : undefined;
}

export function idOf({ table, column, isPrimary }: Root): string {
  return isPrimary ? table : `${table}.${column}`;
}
