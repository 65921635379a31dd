/**
 * Follows a person's rows to the events of the tables that refer to them. One event of each such
 * row is a _lead_. An erasure keeps it, because nothing else leads the next call to those events.
 */

import type { Query } from "../database.js";
import { search } from "../events/search.js";
import {
  type Claim,
  cellsIn,
  claimsOn,
  type Facts,
  factsSql,
  linkClues,
  mayLinkSql,
  namesRow,
  oldColumnsOf,
  ownersIn,
} from "./claims.js";
import { indirectKeys, type Unjudged } from "./indirect.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import type { Leftovers } from "./left.js";
import { type Key, keysOfRow } from "./other-keys.js";

interface Erased<Own> {
  readonly person: string;
  readonly target: Kind;
  readonly chosen: ReadonlyMap<Own, Claim>;
  readonly unjudged: readonly Unjudged[];
  /** The tables that refer to such persons indirectly, and have no setting yet. */
  readonly unset: readonly Table[];
  readonly last: number;
}

interface RowKey<Own> extends Key {
  readonly lead: Own;
  /** For each table, how many events it has under this key. */
  readonly counts: Map<number | null, number>;
  isShared: boolean;
}

/** @returns The leads among the chosen events. */
export async function nameReferring<Own extends Facts & { readonly claims: readonly Claim[] }>(
  query: Query,
  kinds: Kinds,
  erased: Erased<Own>,
  left: Leftovers,
): Promise<Own[]> {
  // The last event of a row becomes its lead. One without a claim is found only by its neighbours.
  const hasClaim = ({ claims }: Own): boolean => claims.length > 0;
  const events = [...erased.chosen.keys()].sort((a, b) => Number(hasClaim(a)) - Number(hasClaim(b)));
  return [...leadsOfParents(kinds, erased, events), ...(await nameOtherKinds(query, kinds, erased, events, left))];
}

/** @returns The leads of the rows to which the tables without a setting can refer. */
function leadsOfParents<Own extends Facts>(
  kinds: Kinds,
  { unset, target }: Erased<Own>,
  chosen: readonly Own[],
): Own[] {
  const parents = new Set(unset.flatMap((each) => indirectKeys(each, target).map(({ table }) => table)));
  const own = chosen.filter(({ tableId }) => parents.has(kinds.tables.get(tableId ?? 0)?.table ?? ""));
  return [...new Map(own.map((event) => [`${event.tableId} ${event.tags[1] ?? event.tags[0]}`, event])).values()];
}

/**
 * Names the events that other tables have under the key of one of this person's rows.
 * @returns The leads of those rows.
 */
async function nameOtherKinds<Own extends Facts>(
  query: Query,
  kinds: Kinds,
  { person, target, chosen, unjudged, last }: Erased<Own>,
  events: readonly Own[],
  left: Leftovers,
): Promise<Own[]> {
  const tables = new Set(unjudged.flatMap(({ id, why }) => (why === "hidden-key" ? id : [])));
  const idOf = ({ kind, value }: Key): string => `${kind.id} ${value}`;
  const keys = new Map<string, RowKey<Own>>();
  for (const lead of tables.size === 0 ? [] : events)
    for (const key of keysOfRow(kinds, lead).keys)
      if (key.kind !== target) keys.set(idOf(key), { ...key, lead, counts: new Map(), isShared: false });
  const all = [...keys.values()];
  if (all.length === 0) return [];

  const keyOf = (event: Facts): RowKey<Own> | undefined => {
    for (const value of new Set([...(event.persons ?? []), ...(ownersIn(kinds, event) ?? [])])) {
      if (value === null) continue;
      for (const { type, kind } of claimsOn(kinds, event, value)) {
        const key = kind && keys.get(idOf({ kind, value }));
        if (key !== undefined && (type === "own" || type === "disputed")) return key;
      }
    }
    return undefined;
  };
  const values = new Set([person, ...[...chosen.values()].flatMap(({ otherValue }) => otherValue ?? [])]);
  const homes = new Set(all.map(({ lead }) => lead.tableId));
  const sql = {
    columns: factsSql(kinds),
    where: `e.table_id in (${[...tables, ...homes]}) and ${mayLinkSql(kinds)}`,
    clues: linkClues(kinds, namesRow),
  };
  const wanted = all.map(({ value }) => value);
  for await (const found of search<Facts>(query, last, sql, wanted, oldColumnsOf(kinds))) {
    for (const event of found) {
      if (tables.has(event.tableId ?? 0)) {
        const key = keyOf(event);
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
  return all.flatMap(({ value, kind, lead, counts, isShared }) => {
    const why = isShared ? "shared-key" : "other-key";
    for (const [tableId, count] of counts) left.add(why, tableId, `${value} of ${kinds.nameOf(kind)}`, count);
    return counts.size > 0 && !left.keeps(why) ? lead : [];
  });
}
