/**
 * Finds the events of a row from a time in which its person was null (docs/spec/audit-log.md §5).
 * They may be the data of the person who had the row directly before or after that time.
 */

import { cellsIn, type Facts, factsSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Kinds } from "./kinds.js";
import type { OpenLog } from "./log.js";
import { type Half, otherHalves } from "./moves.js";
import { actionClues, eventsSql, search, textsSql } from "./search.js";
import type { Found } from "./stored.js";

type Event = Found & Facts;
/** The triggers of a row can run in another order than its changes. It is then overtaken. */
export type RowEvent = Event & { readonly at: string | null; readonly isOvertaken: boolean };
type Direction = "later" | "earlier";

/** Says on which side of this change the row has no person, if it has one on the other side. */
export function ownerlessSide(kinds: Kinds, event: Facts): Direction | undefined {
  const [after = null, before = null] = (event.isChange && ownersIn(kinds, event)) || [];
  if ((after === null) === (before === null)) return undefined;
  return after === null ? "later" : "earlier";
}

/**
 * @param keys - The values of the person.
 * @returns For each of these events that has an ownerless side, the events on that side. The change
 * that gives the row to the next person is among them, because it has the row as it was before.
 */
export async function ownerlessBeside<Own extends Event>(
  { query, slowQuery }: OpenLog,
  kinds: Kinds,
  last: number,
  own: readonly Own[],
  keys: readonly string[],
): Promise<Map<Own, RowEvent[]>> {
  const halves = new Map<number, Half | undefined>();
  const readHalves = async (events: readonly Event[]): Promise<void> => {
    const ids = events.flatMap(({ id, what }) =>
      (what === "insert" || what === "delete") && !halves.has(id) ? id : [],
    );
    const found = ids.length === 0 ? undefined : await otherHalves(slowQuery, ids);
    for (const id of ids) halves.set(id, found?.get(id));
  };
  await readHalves(own);
  const borders = own.flatMap((event) => {
    const side = ownerlessSide(kinds, event) ?? sideOf(event, halves.get(event.id));
    const sides = new Set([...(side === undefined ? [] : [side]), ...ownSides(kinds, event, keys)]);
    return sides.size === 0 ? [] : { event, sides: [...sides] };
  });
  const sql = {
    columns: `${factsSql(kinds)}, iso(e.at) as at, e.rank is not distinct from -1 as "isOvertaken"`,
    where: `e.notice is null
      and array[encode(e.from_tag, 'hex'), encode(e.to_tag, 'hex')] && array(select json_array_elements_text($3::json))`,
    clues: { tags: textsSql("$3") },
  };
  const rows = new Map<string, RowEvent[]>();
  // A row gets another tag when its key changes, so each round can lead to more tags.
  for (;;) {
    const known = halves.size;
    const beside = new Map(
      borders.map(({ event, sides }) => [event, sides.flatMap((side) => walk(kinds, rows, halves, event, side))]),
    );
    const reached = [...beside].flatMap(([event, others]) => [event, ...others]);
    await readHalves(reached);
    const tags = reached.flatMap((event) => [tagsOf(event), halves.get(event.id)?.tag ?? []].flat());
    const fresh = new Map(tags.flatMap((tag) => (rows.has(tag) ? [] : [[tag, [] as RowEvent[]]])));
    if (fresh.size === 0 && halves.size === known)
      return new Map(
        [...beside].filter(([event, others]) => ownerlessSide(kinds, event) !== undefined || others.length > 0),
      );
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
  const tags = events.flatMap((event) => (kinds.tables.get(event.tableId ?? 0)?.isWatched && tagAfter(event)) || []);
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
 * The sides on which the row is this person's. Its neighbour can still have no person, because a
 * migration leaves no event for a row that is written again before the comparison.
 */
function ownSides(kinds: Kinds, event: Facts, keys: readonly string[]): Direction[] {
  const cell = cellsIn(kinds, event).find(({ column }) => column.role === "person");
  // If the tag covers the person, all events with that tag have the same one.
  if (cell === undefined || !event.key?.length || event.key.includes(cell.column.slot)) return [];
  return (["later", "earlier"] as const).filter((_, index) => keys.some((key) => key === cell.values[index]));
}

function sideOf({ id }: Event, half: Half | undefined): Direction | undefined {
  if (half === undefined) return undefined;
  return half.id > id ? "later" : "earlier";
}

function walk(
  kinds: Kinds,
  rows: ReadonlyMap<string, readonly RowEvent[]>,
  halves: ReadonlyMap<number, Half | undefined>,
  border: Event,
  side: Direction,
) {
  const reached = new Map<number, RowEvent>();
  const open: Event[] = [border];
  const [ahead, behind] = side === "later" ? [tagAfter, tagBefore] : [tagBefore, tagAfter];
  for (const event of open) {
    const half = halves.get(event.id);
    const isMove = sideOf(event, half) === side;
    const tag = isMove ? half?.tag : ahead(event);
    const all = (rows.get(tag ?? "") ?? []).filter(({ tableId }) => tableId === event.tableId);
    // Without a key, equal rows have the same tag, and the order says nothing.
    const isOrdered = (event.key ?? []).length > 0 && !all.some(({ isOvertaken }) => isOvertaken);
    // Without an order, only a recorded change shows that the row has lost its person.
    if (event === border && !isOrdered && !isMove && ownerlessSide(kinds, border) !== side) continue;
    const nearest = side === "later" ? all.find(({ id }) => id > event.id) : all.findLast(({ id }) => id < event.id);
    const neighbours = (isOrdered ? all.filter((each) => each === nearest) : all).filter(
      (each) => behind(each) === tag,
    );
    for (const next of isMove ? all.filter(({ id }) => id === half?.id) : neighbours) {
      if (next.id === border.id || reached.has(next.id)) continue;
      const isOwnerless = ownersIn(kinds, next)?.every((owner) => owner === null) === true;
      if (isOwnerless) open.push(next);
      if (isOwnerless || (side === "later" && ownerlessSide(kinds, next) === "earlier")) reached.set(next.id, next);
    }
  }
  return [...reached.values()];
}

function tagsOf({ tags }: Facts): string[] {
  return [...new Set(tags)].filter((tag) => tag !== null);
}

/** A comparison gives its events only one tag. */
function tagBefore({ what, tags: [from, to] }: Facts): string | null {
  return what === "insert" ? null : (from ?? to ?? null);
}

function tagAfter({ tags: [, to] }: Facts): string | null {
  return to ?? null;
}
