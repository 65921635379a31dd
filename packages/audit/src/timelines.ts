/** Reads when each table was compared, emptied or rebuilt. All times are the ids of events. */
import type { Query } from "./database.js";
import type { Kinds } from "./kinds.js";
import { actionClues, eventsSql } from "./search.js";

/** A table has taken the name of another, and so may have got its rows. */
export interface Rebuild {
  /** The ids of the old and of the new table. */
  readonly from: number;
  readonly to: number;
  /** The log has watched the new table since `first`, and has had all its rows since `end`. */
  readonly first: number;
  readonly end: number;
}

export interface Timeline {
  /** The end of the baseline, and that of each comparison. */
  readonly settled: readonly number[];
  readonly truncated: readonly number[];
  /** The rebuild that has made this table, and those that have replaced it. */
  readonly origin: Rebuild | undefined;
  readonly rebuilds: readonly Rebuild[];
}

export type Timelines = ReadonlyMap<number | null, Timeline>;

interface Notices extends Pick<Timeline, "settled" | "truncated"> {
  readonly id: number;
  readonly firstName: string | null;
  readonly names: readonly string[];
}

export async function readTimelines(slowQuery: Query, { tables }: Kinds): Promise<Timelines> {
  const idsOf = (what: string): string => `coalesce(json_agg(id order by id) filter (where what = '${what}'), '[]')`;
  const all = await slowQuery<Notices>(
    `select table_id as id, ${idsOf("settled")} as settled, ${idsOf("truncate")} as truncated,
       min(table_name) filter (where what = 'watch') as "firstName", array_agg(distinct table_name) as names
     from ${eventsSql(actionClues("watch", "alter", "settled", "truncate"))} as e
     where table_id is not null and (what in ('watch', 'alter', 'settled') or what = 'truncate' and copies = 0)
     group by table_id order by table_id`,
  );
  const rebuilds = all.flatMap(({ id: to, firstName, settled: [end = Number.MAX_SAFE_INTEGER] }) => {
    const table = tables.get(to);
    const old = all.findLast(
      ({ id, names }) => id < to && tables.get(id)?.family === table?.family && names.includes(firstName ?? ""),
    );
    return old && table ? { from: old.id, to, first: table.floor, end } : [];
  });
  return new Map(
    all.map(({ id, settled, truncated }) => {
      const origin = rebuilds.find(({ to }) => to === id);
      return [id, { settled, truncated, origin, rebuilds: rebuilds.filter(({ from }) => from === id) }];
    }),
  );
}
