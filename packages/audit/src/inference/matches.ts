/** Searches the log for the events that have a claim on a value. */

import { search } from "../events/search.js";
import type { Found } from "../events/stored.js";
import type { OpenLog } from "../log.js";
import {
  type Claim,
  claimClues,
  claimsOn,
  type Facts,
  factsSql,
  mayClaimSql,
  namesRow,
  oldColumnsOf,
} from "./claims.js";
import type { Kind, Kinds } from "./kinds.js";
import { isOtherKind } from "./verdicts.js";

export type Match = Found &
  Facts & {
    readonly at: string | null;
    readonly claims: readonly Claim[];
    /** The match stands for this many events of somebody else. Default: 1. */
    readonly times?: number;
  };

/** The events of one table that have no person, and lack the column that would show it. */
export interface Unreadable {
  readonly kind: Kind | undefined;
  readonly count: number;
  /** Whether the table has more, of which other events of the same row can show the person. */
  readonly isLinked: boolean;
}

/**
 * Any number of events can be unreadable or somebody else's, so those are only counted.
 * @param target - The kind that is meant, if that is known. A foreign key to another kind then gets
 * no verdict, so the erasure of customer 1 does not read the sales of employee 1.
 */
export async function findMatches(
  { query }: OpenLog,
  kinds: Kinds,
  person: string,
  last: number,
  target: Kind | undefined,
) {
  const clues = claimClues(
    kinds,
    (column) => target === undefined || namesRow(column) || !isOtherKind(kinds, column.kind, target),
  );
  const matches: Match[] = [];
  const ofOthers = new Map<string, Match>();
  const isOfOther = ({ type, kind }: Claim): boolean =>
    type === "mention" ||
    (type === "own" && kind !== undefined && target !== undefined && isOtherKind(kinds, kind, target));
  const unreadable = new Map<number | null, Unreadable>();
  const sql = { columns: `${factsSql(kinds)}, iso(e.at) as at`, where: mayClaimSql(kinds), clues };
  for await (const found of search<Facts & { at: string | null }>(query, last, sql, person, oldColumnsOf(kinds))) {
    for (const event of found) {
      const all = claimsOn(kinds, event, person);
      const claims = all.filter(({ type }) => type !== "unreadable");
      if (!claims.every(isOfOther)) matches.push({ ...event, claims });
      else if (claims.length > 0) {
        const alike = JSON.stringify([event.tableId, claims.map(({ type, kind }) => [type, kind?.by, kind?.id])]);
        ofOthers.set(alike, { ...event, claims, times: (ofOthers.get(alike)?.times ?? 0) + 1 });
      }
      for (const { kind, isLinked = false } of all.filter(({ type }) => type === "unreadable")) {
        const own = unreadable.get(event.tableId) ?? { kind, count: 0, isLinked };
        unreadable.set(event.tableId, {
          kind,
          count: own.count + Number(!isLinked),
          isLinked: own.isLinked || isLinked,
        });
      }
    }
  }
  return { matches: [...matches, ...ofOthers.values()], unreadable };
}
