/**
 * Finds the other keys that a person has, or may have (docs/spec/audit-log.md §5). Nothing is
 * destroyed because of what this finds: a hold covers those keys, and `erase` names them.
 */

import { cellsIn, type Facts, factsSql, HAS_CONTENT, isOwnKey, oldColumnsOf, ownersIn, replacedIn } from "./claims.js";
import type { Query } from "./database.js";
import type { Column, Kind, Kinds } from "./kinds.js";
import { actionClues, eventsSql } from "./search.js";
import type { Found } from "./stored.js";

/** A person who may have more keys than this may have any. */
export const KEYS_MAX = 100;

/** The events of the comparison that has made the event `$1`, in the table `$2`. */
export const COMPARISON = `with notices as (
    select id, what = 'settled' as is_end from ${eventsSql(actionClues("settled", "alter", "gap"))} as e
    where table_id = $2::int and what in ('settled', 'alter', 'gap') and notice is not null
  ), bounds as materialized (
    select coalesce((select min(id) from notices where id > previous and id < $1::bigint), previous) as low,
      coalesce((select min(id) from notices where is_end and id > $1::bigint), (select max(id) from events)) as top
    from (select coalesce(max(id), 0) as previous from notices where is_end and id < $1::bigint) as ended
  ) select e.* from bounds, lateral (
    select * from events where id between low and top union all select * from packed_among(int8range(low, top + 1))
  ) as e where table_id = $2::int and what = 'found'`;

export interface Key {
  readonly kind: Kind;
  readonly value: string;
}

/** One of these keys may name the same person as each of the others. */
export interface Link {
  readonly keys: readonly Key[];
  /**
   * - `root`: the table of the persons shows it.
   * - `change`: the row may instead have passed to another person.
   * - `rewrite`: a migration has replaced the row that has the first key.
   */
  readonly by: "root" | "change" | "rewrite";
  /** These lead to the keys too, but no key leads back to them. */
  readonly from?: readonly Key[];
  /** The first key may have become any key of its kind. */
  readonly isOpen?: boolean;
}

export type LinksOf = (event: Found & Facts) => Promise<Link[]>;

/** @param slowQuery - An event of a comparison makes it read all others of that comparison. */
export async function readLinks(slowQuery: Query, kinds: Kinds): Promise<LinksOf> {
  const blind = await readBlindCascades(slowQuery, kinds);
  const rewritten = new Map<number, Link[]>();
  return async (event) => {
    const links = replacedIn(kinds, event).flatMap(({ column, values }): Link[] => {
      const keys = values.map((value) => ({ kind: column.kind, value }));
      if (isOwnKey(column)) return [{ keys, by: "root" }];
      // Only a migration or a gap changes a row without its trigger.
      const isUnseen = blind.includes(column) || (event.what === "found" && column.role !== "other");
      return isUnseen ? [{ keys, by: "change" }] : [];
    });
    const replaced = rewritten.get(event.id) ?? (await rewrites(slowQuery, kinds, event));
    if (replaced.length > 0) rewritten.set(event.id, replaced);
    const isFormer = ({ role }: Column): boolean => role === "former";
    const keys = keysIn(kinds, event, (column) => column.isUnique || isOwnKey(column));
    return [...links, keysOfRow(kinds, event), { keys, from: keysIn(kinds, event, isFormer), by: "root" }, ...replaced];
  };
}

/** Finds the columns of persons that cascade from a table which the log does not watch. */
async function readBlindCascades(query: Query, kinds: Kinds): Promise<Column[]> {
  const cascading = await query<{ table: string; name: string }>(
    `select coalesce(pg_partition_root(conrelid), conrelid::regclass)::text as table, attname::text as name
     from pg_constraint join pg_attribute on attrelid = conrelid and attnum = any(conkey) where confupdtype = 'c'`,
  );
  const watched = [...kinds.tables.values()].flatMap(({ isWatched, columns }) => (isWatched ? columns : []));
  const isBlind = ({ table, name, root }: Column): boolean =>
    cascading.some((each) => each.table === table && each.name === name) &&
    !watched.some((each) => each.table === root?.table && each.name === root.column);
  return kinds.columns.filter((column) => column.role !== "other" && isBlind(column));
}

/** Other tables may name a person by the key of this row, or by a column that has been dropped. */
export function keysOfRow(kinds: Kinds, event: Facts): Link {
  const isKey = (column: Column): boolean =>
    isOwnKey(column) || column.isUnique || column.role === "person" || (column.role === "former" && !column.isPresent);
  return { keys: keysIn(kinds, event, isKey), by: "root" };
}

function keysIn(kinds: Kinds, event: Facts, isKey: (column: Column) => boolean): Key[] {
  return cellsIn(kinds, event)
    .filter(({ column }) => isKey(column))
    .flatMap(({ column: { kind }, values: [after = null, before = null] }) => {
      const value = after ?? before;
      return value === null ? [] : { kind, value };
    });
}

/**
 * If a migration rewrites the keys of a table, a comparison finds each row removed, and another one
 * added. This function looks for a new row whose other columns are the same. Without such a row,
 * it takes each new row that fits no old one. It does so only if the number of rows is unchanged.
 */
async function rewrites(query: Query, kinds: Kinds, event: Found & Facts): Promise<Link[]> {
  const columns = kinds.tables.get(event.tableId ?? 0)?.columns.filter(({ role }) => role !== "other") ?? [];
  const root = columns.findLast((column) => column.root?.table === column.table);
  if (event.what !== "found" || event.isChange || root === undefined) return [];
  const others = await query<Facts>(
    `with compared as (
       select id, sign(copies) as side, case when ${HAS_CONTENT} then array(
         select one from unnest(coalesce(after, before)) with ordinality as own (one, n) where not $3::jsonb @> to_jsonb(n)) end as rest
       from (${COMPARISON}) as e where copies <> 0
     ), opposite as (
       select id, other.rest, other.rest = own.rest as is_same from compared as other, (select side, rest from compared where id = $1::bigint) as own
       where other.side <> own.side and other.rest is not null
     )
     select ${factsSql(kinds)} from (
       select id from opposite where is_same union all
       select id from opposite where not exists (select from opposite where is_same) and (select sum(side) from compared) = 0
         and not exists (select from compared where rest = opposite.rest and side = (select side from compared where id = $1::bigint))
       limit ${KEYS_MAX + 1}
     ) as chosen, lateral (select * from events where id = chosen.id limit 1) as e`,
    event.id,
    event.tableId,
    columns.map(({ slot }) => slot),
    oldColumnsOf(kinds),
  );
  const keysOf = (each: Facts): Key[] =>
    [...new Set([...(ownersIn(kinds, each) ?? []), ...(each.persons ?? [])])].flatMap((value) =>
      value === null ? [] : { kind: root.kind, value },
    );
  const isOpen = others.length > KEYS_MAX;
  if (others.length === 0) return [];
  return keysOf(event).map((own) => ({
    keys: [own, ...(isOpen ? [] : others.flatMap(keysOf))],
    by: "rewrite",
    isOpen,
  }));
}
