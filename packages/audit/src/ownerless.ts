/**
 * Finds the events of a row from a time in which its person was null (docs/spec/audit-log.md §5).
 * They may be the data of the person who had the row directly before or after that time.
 */

import { type Facts, factsSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Kinds } from "./kinds.js";
import type { OpenLog } from "./log.js";
import { type Half, otherHalves } from "./moves.js";
import { search, textsSql } from "./search.js";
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
 * @returns For each of these events that has an ownerless side, the events on that side. The change
 * that gives the row to the next person is among them, because it has the row as it was before.
 */
export async function ownerlessBeside<Own extends Event>(
  { query, slowQuery }: OpenLog,
  kinds: Kinds,
  last: number,
  own: readonly Own[],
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
    return side === undefined ? [] : { event, side };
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
    const beside = new Map(borders.map(({ event, side }) => [event, walk(kinds, rows, halves, event, side)]));
    const reached = [...beside].flatMap(([event, others]) => [event, ...others]);
    await readHalves(reached);
    const tags = reached.flatMap((event) => [tagsOf(event), halves.get(event.id)?.tag ?? []].flat());
    const fresh = new Map(tags.flatMap((tag) => (rows.has(tag) ? [] : [[tag, [] as RowEvent[]]])));
    if (fresh.size === 0 && halves.size === known)
      return new Map([...beside].filter(([event, others]) => event.isChange || others.length > 0));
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
