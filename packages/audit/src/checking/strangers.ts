/** Finds the events that somebody has put among those that were already sent. */

import type { OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import type { Position } from "./bookmark.js";

/** One statement reads the ids of this many events. */
const STEP_EVENTS = 10_000;
const ID_MIN = "-9223372036854775808";

/**
 * An id is suspect if a batch has passed it, and no hole has it. A later batch can still clear it.
 * The end of the log has passed each id up to `state.high`.
 */
const stepSql = (hasPacks: boolean): string => `
  with own as (select range_agg(int8range(id, id + 1)) as ids, max(id) as top from numbered($1::bigint + 1, $2::bigint) where id is not null),
    bounds as (
      select numbered <= $2::bigint as is_end, coalesce(ids, '{}') as ids,
        greatest($3::bigint, case when not $5::boolean then null when numbered <= $2::bigint then high else top end) as top
      from own, state offset 0
    )
  select is_end as "isEnd", top::text, (($4::int8multirange - ids) + coalesce((
      select range_agg(int8range(id, id + 1)) from unnest(int8multirange(int8range($3::bigint + 1, top + 1)) - ids
          - coalesce((select range_agg(span) from holes, unnest(holes.ids) as span), '{}')) as span,
        lateral ((select id from events where id >= lower(span) and id < upper(span) order by id limit ${STEP_EVENTS})
          ${hasPacks ? `union all (select id from packed_among(span) limit ${STEP_EVENTS})` : ""}) as e
    ), '{}'))::text as suspects
  from bounds`;

/**
 * Looks among the events after `from`, up to the number `last`.
 * @returns The spans of their ids, and the highest id that it has passed.
 */
export async function strangersAmong(
  { query, signal }: OpenLog,
  from: Position,
  last: number,
): Promise<{ spans: [first: number, last: number][]; id: number }> {
  const sql = stepSql(await isMigrated(query));
  let step = { isEnd: false, top: from.number === 0 ? ID_MIN : `${from.id}`, suspects: "{}" };
  for (let [number, isLooking] = [from.number, true]; !step.isEnd && (isLooking || step.suspects !== "{}");) {
    signal.throwIfAborted();
    const next: number = isLooking ? Math.min(last, number + STEP_EVENTS) : number + STEP_EVENTS;
    const [row] = await query<typeof step>(sql, number, next, step.top, step.suspects, isLooking);
    step = row ?? { ...step, isEnd: true };
    [number, isLooking] = [next, next < last];
  }
  return {
    spans: [...step.suspects.matchAll(/(-?\d+),(-?\d+)/g)].map(([, first, end]) => [Number(first), Number(end) - 1]),
    id: Math.max(0, Number(step.top)),
  };
}
