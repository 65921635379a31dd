/** Reads when each table was compared, emptied or rebuilt. All times are the ids of events. */
import type { Query } from "../database.js";
import { actionClues, anyEventSql, eventsSql, type Ids } from "../events/search.js";
import type { Kinds } from "./kinds.js";

const NEVER = Number.MAX_SAFE_INTEGER;

/** A table has taken the name of another, and so may have got its rows. */
export interface Rebuild {
  /** The ids of the old and of the new table. */
  readonly from: number;
  readonly to: number;
  /** The log has watched the new table since `first`, and it has got no old row since `end`. */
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
  readonly dropped: number | null;
  readonly firstName: string | null;
  readonly names: readonly string[];
}

export async function readTimelines(slowQuery: Query, { tables }: Kinds): Promise<Timelines> {
  const idsOf = (what: string): string => `coalesce(json_agg(id order by id) filter (where what = '${what}'), '[]')`;
  const all = await slowQuery<Notices>(
    `select table_id as id, ${idsOf("settled")} as settled, ${idsOf("truncate")} as truncated,
       min(id) filter (where what = 'drop') as dropped,
       min(table_name) filter (where what = 'watch') as "firstName", array_agg(distinct table_name) as names
     from ${eventsSql(actionClues("watch", "alter", "drop", "settled", "truncate"))} as e
     where table_id is not null and (what in ('watch', 'alter', 'drop', 'settled') or what = 'truncate' and copies = 0)
     group by table_id order by table_id`,
  );
  const rebuilds: Rebuild[] = [];
  for (const { id: to, firstName, settled } of all) {
    const table = tables.get(to);
    const old = all.findLast(
      ({ id, names }) => id < to && tables.get(id)?.family === table?.family && names.includes(firstName ?? ""),
    );
    if (old === undefined || table === undefined) continue;
    const baseline = { first: table.floor, end: settled[0] ?? NEVER };
    const dropped = old.dropped ?? NEVER;
    // A table that has begun empty can be filled as long as the old one exists.
    const isFilledLater = dropped > baseline.end && !(await hasRowEvent(slowQuery, to, baseline));
    rebuilds.push({ from: old.id, to, ...baseline, ...(isFilledLater && { end: dropped }) });
  }
  return new Map(
    all.map(({ id, settled, truncated }) => {
      const origin = rebuilds.find(({ to }) => to === id);
      return [id, { settled, truncated, origin, rebuilds: rebuilds.filter(({ from }) => from === id) }];
    }),
  );
}

async function hasRowEvent(query: Query, tableId: number, ids: Ids): Promise<boolean> {
  const sql = `select from ${anyEventSql({ lists: [tableId], isAnyDepth: true, ids: [ids] })} as e
    where table_id = ${tableId} and id < ${ids.end} and to_tag is not null limit 1`;
  return (await query(sql)).length > 0;
}
