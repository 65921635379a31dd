/**
 * Follows a person's rows to the events of the tables that refer to them. One event of each such
 * row is a _link_. An erasure keeps it, because nothing else leads the next call to those events.
 */
import { type Claim, cellsIn, claimsOn, type Facts, factsSql, mayLinkSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Query } from "./database.js";
import { unjudgedTables } from "./indirect.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import type { Leftovers } from "./left.js";
import { type Key, keysOfRow } from "./other-keys.js";
import { search } from "./stored.js";

interface Erased<Own> {
  readonly person: string;
  readonly target: Kind;
  readonly chosen: ReadonlyMap<Own, Claim>;
  /** The chosen events without a person, and the changes that lead to them. */
  readonly ownerless: readonly Own[];
  /** The tables that refer to such persons indirectly, and have no setting yet. */
  readonly unset: readonly Table[];
  readonly last: number;
}

interface RowKey<Own> extends Key {
  readonly link: Own;
  /** For each table, how many events it has under this key. */
  readonly counts: Map<number | null, number>;
  isShared: boolean;
}

/** @returns The chosen events that must stay. It names those too. */
export async function nameReferring<Own extends Facts & { readonly claims: readonly Claim[] }>(
  query: Query,
  kinds: Kinds,
  erased: Erased<Own>,
  left: Leftovers,
): Promise<Own[]> {
  // The last event of a row becomes its link. One without a claim is found only by its neighbours.
  const hasClaim = ({ claims }: Own): boolean => claims.length > 0;
  const events = [...erased.chosen.keys()].sort((a, b) => Number(hasClaim(a)) - Number(hasClaim(b)));
  const own = [
    ...linksOfParents(kinds, erased.unset, events),
    ...(await nameOtherKinds(query, kinds, erased, events, left)),
  ];
  const links = [...new Set(own.every(hasClaim) ? own : [...own, ...erased.ownerless])];
  for (const { tableId } of links) left.add("link", tableId);
  return links;
}

/** @returns The links of the rows to which these tables can refer. */
function linksOfParents<Own extends Facts>(kinds: Kinds, tables: readonly Table[], chosen: readonly Own[]): Own[] {
  const parents = new Set(tables.flatMap((table) => table.parents));
  const own = chosen.filter(({ tableId }) => parents.has(kinds.tables.get(tableId ?? 0)?.table ?? ""));
  return [...new Map(own.map((event) => [`${event.tableId} ${event.tags[1] ?? event.tags[0]}`, event])).values()];
}

/**
 * Names the events that other tables have under the key of one of this person's rows.
 * @returns The links of those rows. A key that has also been another person's has none, because
 * the erasure could then be completed only with that person's events.
 */
async function nameOtherKinds<Own extends Facts>(
  query: Query,
  kinds: Kinds,
  { person, target, chosen, last }: Erased<Own>,
  events: readonly Own[],
  left: Leftovers,
): Promise<Own[]> {
  const tables = new Set(unjudgedTables(kinds, target).flatMap(({ id, why }) => (why === "other-key" ? id : [])));
  const idOf = ({ kind, value }: Key): string => `${kind.id} ${value}`;
  const keys = new Map<string, RowKey<Own>>();
  for (const link of tables.size === 0 ? [] : events)
    for (const key of keysOfRow(kinds, link).keys)
      if (key.kind !== target) keys.set(idOf(key), { ...key, link, counts: new Map(), isShared: false });
  const all = [...keys.values()];
  if (all.length === 0) return [];

  const values = new Set([person, ...[...chosen.values()].flatMap(({ otherValue }) => otherValue ?? [])]);
  const homes = new Set(all.map(({ link }) => link.tableId));
  const sql = { columns: factsSql(kinds), where: `e.table_id in (${[...tables, ...homes]}) and ${mayLinkSql(kinds)}` };
  const wanted = all.map(({ value }) => value);
  for await (const found of search<Facts>(query, last, sql, wanted, oldColumnsOf(kinds))) {
    for (const event of found) {
      if (tables.has(event.tableId ?? 0)) {
        const key = all.find(({ value, kind }) =>
          claimsOn(kinds, event, value).some((claim) => claim.type === "own" && claim.kind === kind),
        );
        key?.counts.set(event.tableId, (key.counts.get(event.tableId) ?? 0) + 1);
      } else if (ownersIn(kinds, event)?.some((owner) => owner !== null && !values.has(owner))) {
        for (const { column, values: cells } of cellsIn(kinds, event))
          for (const value of column.isUnique ? cells : []) {
            const key = value === null ? undefined : keys.get(idOf({ kind: column.kind, value }));
            if (key !== undefined) key.isShared = true;
          }
      }
    }
  }
  for (const { value, kind, counts, isShared } of all)
    for (const [tableId, count] of counts)
      left.add(isShared ? "shared-key" : "other-key", tableId, `${value} of ${kinds.nameOf(kind)}`, count);
  return all.flatMap(({ link, counts, isShared }) => (counts.size > 0 && !isShared ? link : []));
}
