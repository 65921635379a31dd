/**
 * Finds the other keys that a person has, or may have. Nothing is destroyed because of what this
 * finds: a hold covers those keys, and `erase` names them.
 */

import type { Query } from "../database.js";
import type { Found } from "../events/stored.js";
import { cellsIn, type Facts, isOwnKey, ownersIn, replacedIn } from "./claims.js";
import type { Column, Kind, Kinds } from "./kinds.js";
import { type Twins, twinFinder } from "./rewritten-rows.js";
import { readTimelines } from "./timelines.js";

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
  const twinsOf = twinFinder(slowQuery, kinds, await readTimelines(slowQuery, kinds));
  const rewritten = new Map<number, Link[]>();
  return async (event) => {
    const links = replacedIn(kinds, event).flatMap(({ column, values }): Link[] => {
      const keys = values.map((value) => ({ kind: column.kind, value }));
      if (isOwnKey(column)) return [{ keys, by: "root" }];
      // Only a migration or a gap changes a row without its trigger.
      const isUnseen =
        blind.includes(column) ||
        (column.root === undefined && mayBeRoot(column)) ||
        (event.what === "found" && column.role !== "other");
      return isUnseen ? [{ keys, by: "change" }] : [];
    });
    const kind = rootColumn(kinds, event)?.kind;
    const replaced =
      rewritten.get(event.id) ??
      (kind ? (await twinsOf(event)).flatMap((twins) => rewrites(kinds, kind, event, twins)) : []);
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

/** The key of the persons, if the event is of their own table, or of one that this has replaced. */
export function rootColumn({ tables }: Kinds, { tableId }: Facts): Column | undefined {
  const own = tables.get(tableId ?? 0);
  return [...[...tables.values()].filter(({ family }) => family === own?.family), own ?? []]
    .flat()
    .flatMap(({ columns }) => columns)
    .findLast(mayBeRoot);
}

/** The catalog proves no root for the key of a table that has existed beside its predecessor. */
function mayBeRoot({ role, root, table, isUnique }: Column): boolean {
  return role !== "other" && (root === undefined ? isUnique : root.table === table);
}

function rewrites(kinds: Kinds, kind: Kind, event: Facts, twins: Twins): Link[] {
  const keysOf = (each: Facts): Key[] =>
    [...new Set([...(ownersIn(kinds, each) ?? []), ...(each.persons ?? [])])].flatMap((value) =>
      value === null ? [] : { kind, value },
    );
  const isOpen = twins === "any";
  const others = isOpen ? [] : twins.flatMap(keysOf);
  return isOpen || others.length > 0
    ? keysOf(event).map((own) => ({ keys: [own, ...others], by: "rewrite", isOpen }))
    : [];
}
