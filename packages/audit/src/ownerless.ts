/**
 * Finds the events of a row from a time in which its person was null (docs/spec/audit-log.md §5).
 * They may be the data of the person who had the row directly before or after that time.
 */

import { cellsIn, type Facts, factsSql, oldColumnsOf } from "./claims.js";
import type { Query } from "./database.js";
import type { Kinds } from "./kinds.js";
import type { OpenLog } from "./log.js";
import { type Half, otherHalves } from "./moves.js";
import { COMPARISON } from "./other-keys.js";
import { actionClues, eventsSql, search, textsSql } from "./search.js";
import {
  type Direction,
  type Event,
  ownerlessSide,
  type RowEvent,
  sideOfHalf,
  type Trail,
  tagOn,
  trailFrom,
} from "./trails.js";

/**
 * @param keys - The values of the person.
 * @returns For each of these events that has an ownerless side, the events on that side.
 */
export async function ownerlessBeside<Own extends Event>(
  { query, slowQuery }: OpenLog,
  kinds: Kinds,
  last: number,
  own: readonly Own[],
  keys: readonly string[],
): Promise<Map<Own, Trail>> {
  const halves = new Map<number, Half | undefined>();
  const readHalves = async (events: readonly Event[]): Promise<void> => {
    const ids = events.flatMap(({ id, what }) =>
      (what === "insert" || what === "delete") && !halves.has(id) ? id : [],
    );
    const found = ids.length === 0 ? undefined : await otherHalves(slowQuery, ids);
    for (const id of ids) halves.set(id, found?.get(id));
  };
  await readHalves(own);
  const loose = looseEnds(kinds, own, keys);
  const borders = own.flatMap((event) => {
    const side = ownerlessSide(kinds, event) ?? sideOfHalf(event, halves.get(event.id));
    const sides = new Set([...(side === undefined ? [] : [side]), ...(loose.get(event.id) ?? [])]);
    return sides.size === 0 ? [] : { event, sides: [...sides] };
  });
  const wanted = "select decode(json_array_elements_text($3::json), 'hex')";
  const sql = {
    columns: `${factsSql(kinds)}, iso(e.at) as at, e.rank is not distinct from -1 as "isOvertaken", e.copies,
      json_build_object('earlier', hashtextextended(e.before::text, 0)::text, 'later', hashtextextended(e.after::text, 0)::text) as states`,
    where: `e.notice is null and (e.from_tag in (${wanted}) or e.to_tag in (${wanted}))`,
    clues: { tags: textsSql("$3") },
  };
  const isRekeyed = new Map<number, boolean>();
  const rows = new Map<string, RowEvent[]>();
  // A row gets another tag when its key changes, so each round can lead to more tags.
  for (;;) {
    const answers = halves.size + isRekeyed.size;
    const beside = borders.map(({ event, sides }): [Own, Trail] => {
      const trails = sides.map((side) => trailFrom(kinds, { rows, halves, isRekeyed }, event, side));
      return [event, { events: trails.flatMap(({ events }) => events), isCut: trails.some(({ isCut }) => isCut) }];
    });
    const linked = beside.filter(
      ([event, { events, isCut }]) => ownerlessSide(kinds, event) || events.length > 0 || isCut,
    );
    const reached = beside.flatMap(([event, { events }]) => [event, ...events]);
    await readHalves(reached);
    for (const event of linked.flatMap(([border, { events }]) => [border, ...events]))
      if (event.what === "found" && event.isChange && !isRekeyed.has(event.id))
        isRekeyed.set(event.id, await hasLostKeys(slowQuery, event));
    const tags = reached.flatMap((event) => [tagsOf(event), halves.get(event.id)?.tag ?? []].flat());
    const fresh = new Map(tags.flatMap((tag) => (rows.has(tag) ? [] : [[tag, [] as RowEvent[]]])));
    if (fresh.size === 0 && halves.size + isRekeyed.size === answers) return new Map(linked);
    if (fresh.size === 0) continue;
    for await (const found of search<RowEvent>(query, last, sql, [...fresh.keys()], oldColumnsOf(kinds)))
      for (const event of found) for (const tag of tagsOf(event)) fresh.get(tag)?.push(event);
    for (const [tag, events] of fresh)
      rows.set(
        tag,
        events.sort((a, b) => a.id - b.id),
      );
  }
}

/** @returns The ids of those events that have a row which its table still has, by the log. */
export async function currentAmong(
  { slowQuery }: OpenLog,
  kinds: Kinds,
  events: readonly Event[],
): Promise<Set<number>> {
  const tags = events.flatMap(
    (event) => (kinds.tables.get(event.tableId ?? 0)?.isWatched && tagOn("later", event)) || [],
  );
  if (tags.length === 0) return new Set();
  const rows = await slowQuery<{ id: number }>(
    `with cleared as materialized (
       select table_id, max(id) as top from ${eventsSql(actionClues("truncate"))} as e where what = 'truncate' and copies = 0 group by 1
     )
     select (array_agg(e.id order by coalesce(rank, e.id) desc, e.id desc) filter (where tag = to_tag))[1] as id
     from ${eventsSql({ tags: textsSql("$1") })} as e left join cleared using (table_id),
       lateral (values (from_tag, -1), (to_tag, coalesce(copies, 1))) as move (tag, n)
     where encode(tag, 'hex') in (select json_array_elements_text($1::json))
       and e.id > greatest(top, (select floor from tables where id = table_id))
     group by table_id, tag having sum(n) > 0`,
    tags,
  );
  return new Set(rows.map(({ id }) => id));
}

/**
 * For the id of each event, the sides on which its row is this person's, and no other of these
 * events continues it. The row may have no person there, because a migration leaves no event for a
 * row that is written again before the comparison.
 */
function looseEnds(kinds: Kinds, own: readonly Event[], keys: readonly string[]): Map<number, Set<Direction>> {
  const loose = new Map<number, Set<Direction>>();
  const latest = new Map<string, Set<Direction>>();
  for (const event of own.toSorted((a, b) => a.id - b.id)) {
    const sides = new Set(ownSides(kinds, event, keys));
    const previous = latest.get(`${event.tableId} ${tagOn("earlier", event)}`);
    if (sides.has("earlier") && previous?.delete("later")) sides.delete("earlier");
    latest.set(`${event.tableId} ${tagOn("later", event)}`, sides);
    loose.set(event.id, sides);
  }
  return loose;
}

function ownSides(kinds: Kinds, event: Facts, keys: readonly string[]): Direction[] {
  const cell = cellsIn(kinds, event).find(({ column }) => column.role === "person");
  // If the tag covers the person, all events with that tag have the same one.
  if (cell === undefined || !event.key?.length || event.key.includes(cell.column.slot)) return [];
  return (["later", "earlier"] as const).filter((_, index) => keys.some((key) => key === cell.values[index]));
}

/** Whether the comparison of this event has found a row missing, as it does after new keys. */
async function hasLostKeys(slowQuery: Query, { id, tableId }: Event): Promise<boolean> {
  const sql = `select from (${COMPARISON}) as e where copies < 0 limit 1`;
  return (await slowQuery(sql, id, tableId)).length > 0;
}

function tagsOf({ tags }: Facts): string[] {
  return [...new Set(tags)].filter((tag) => tag !== null);
}
