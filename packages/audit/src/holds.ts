/** Says which events a hold covers. In doubt it covers an event, because that destroys nothing. */
import { safeText } from "@sealane/wire";
import { claimsOn, type Facts, factsSql, isOwnKey, mayChangeSql, oldColumnsOf, replacedIn } from "./claims.js";
import type { Query } from "./database.js";
import { AuditError } from "./errors.js";
import type { Column, Kind, Kinds } from "./kinds.js";
import { ownerlessBeside, ownerlessSide } from "./ownerless.js";
import { type Found, numberedIn, search } from "./stored.js";

/** A row of the table `holds`. */
export interface StoredHold {
  readonly name: string;
  readonly table_name: string | null;
  readonly kind: string | null;
  readonly person: string | null;
}

export function readHolds(query: Query): Promise<readonly StoredHold[]> {
  return query("select * from holds order by name");
}

export type Covers = (hold: StoredHold, event: Found & Facts) => boolean;

/** Reads what the holds of persons reach: each key that the person has had, and their rows. */
export async function readCover(query: Query, kinds: Kinds, holds: readonly StoredHold[]): Promise<Covers> {
  const keys = new Map(holds.flatMap((hold) => (hold.person === null ? [] : [[hold, new Set([hold.person])]])));
  const claims = (hold: StoredHold, event: Facts) =>
    [...(keys.get(hold) ?? [])].some((key) =>
      claimsOn(kinds, event, key).some(
        (claim) => (claim.type !== "mention" || claim.isFormer) && mayBe(kinds, claim.kind, hold.kind),
      ),
    );
  const ownerless = new Map([...keys.keys()].map((hold) => [hold, new Set<number>()]));
  if (keys.size > 0) {
    const last = await numberedIn(query);
    const borders = await followKeys(query, kinds, last, keys);
    for (const [border, events] of await ownerlessBeside(query, kinds, last, borders))
      for (const [hold, ids] of ownerless) if (claims(hold, border)) for (const { id } of events) ids.add(id);
  }
  return (hold, event) =>
    hold.person === null
      ? coversTable(kinds, hold.table_name, event)
      : ownerless.get(hold)?.has(event.id) === true || claims(hold, event);
}

/**
 * Adds to each set the keys from which or to which one of its keys has changed.
 * @returns The changes between a row with one of those values and a row without a person.
 */
async function followKeys(query: Query, kinds: Kinds, last: number, keys: ReadonlyMap<StoredHold, Set<string>>) {
  const showsKey = await readKeyColumns(query, kinds);
  const sql = { columns: factsSql(kinds), where: mayChangeSql(kinds) };
  const count = () => [...keys.values()].reduce((sum, { size }) => sum + size, 0);
  const borders = new Map<number, Found & Facts>();
  for (let known = 0; known < count(); ) {
    known = count();
    const all = [...keys.values()].flatMap((own) => [...own]);
    for await (const found of search<Facts>(query, last, sql, all, oldColumnsOf(kinds))) {
      for (const event of found) {
        if (ownerlessSide(kinds, event) !== undefined) borders.set(event.id, event);
        for (const { column, values } of replacedIn(kinds, event).filter(({ column }) => showsKey.has(column)))
          for (const [{ kind }, own] of keys)
            if (values.some((value) => own.has(value)) && mayBe(kinds, column.kind, kind))
              for (const value of values) own.add(value);
      }
    }
  }
  return [...borders.values()];
}

/**
 * The columns in which a new value may be a new key of the same person. In a foreign key it means
 * another person, unless the key cascades from a table whose own changes the log does not see.
 */
async function readKeyColumns(query: Query, kinds: Kinds): Promise<Set<Column>> {
  const cascading = await query<{ table: string; name: string }>(
    `select coalesce(pg_partition_root(conrelid), conrelid::regclass)::text as table, attname::text as name
     from pg_constraint join pg_attribute on attrelid = conrelid and attnum = any(conkey) where confupdtype = 'c'`,
  );
  const watched = [...kinds.tables.values()].flatMap(({ isWatched, columns }) => (isWatched ? columns : []));
  const isBlind = ({ table, name, root }: Column) =>
    cascading.some((each) => each.table === table && each.name === name) &&
    !watched.some((each) => each.table === root?.table && each.name === root.column);
  return new Set(kinds.columns.filter((column) => isOwnKey(column) || (column.role !== "other" && isBlind(column))));
}

function coversTable(kinds: Kinds, name: string | null, event: Facts): boolean {
  if (name === null) return true;
  // The tables that inherit from a held one, or have taken its name, are held with it.
  const own = kinds.tables.get(event.tableId ?? 0);
  return [...kinds.tables.values()].some(
    ({ family, table, names }) => family === own?.family && (table === name || names.includes(name)),
  );
}

export function heldError({ name }: StoredHold): AuditError {
  return new AuditError("held", `the hold "${safeText(name)}" covers events of this person. Nothing was erased`);
}

/** No new name of a kind, and no name that has lost its meaning, ends a hold. */
function mayBe(kinds: Kinds, kind: Kind | undefined, name: string | null): boolean {
  if (name === null || kind === undefined || kind.by === "guess" || kinds.wasCalled(kind, name)) return true;
  const meant = kinds.ofPersons.filter((each) => kinds.wasCalled(each, name));
  return meant.length === 0 || meant.some((each) => each.by === "guess" || kinds.sharesRoot(each, kind));
}
