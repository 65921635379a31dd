/**
 * Finds the events of a row from a time in which its person was null (docs/spec/audit-log.md §5).
 * They may be the data of the person who had the row directly before or after that time.
 */
import { type Facts, factsSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Query } from "./database.js";
import type { Kinds } from "./kinds.js";
import { type Found, search } from "./stored.js";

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
  query: Query,
  kinds: Kinds,
  last: number,
  own: readonly Own[],
): Promise<Map<Own, RowEvent[]>> {
  const borders = own.flatMap((event) => {
    const side = ownerlessSide(kinds, event);
    return side === undefined ? [] : { event, side };
  });
  const sql = {
    columns: `${factsSql(kinds)}, iso(e.at) as at, e.rank is not distinct from -1 as "isOvertaken"`,
    where: `e.notice is null
      and array[encode(e.from_tag, 'hex'), encode(e.to_tag, 'hex')] && array(select json_array_elements_text($3::json))`,
  };
  const rows = new Map<string, RowEvent[]>();
  // A row gets another tag when its key changes, so each round can lead to more tags.
  for (;;) {
    const beside = new Map(borders.map(({ event, side }) => [event, walk(kinds, rows, event, side)]));
    const reached = [...beside].flatMap(([event, others]) => [event, ...others]);
    const fresh = new Map(reached.flatMap(tagsOf).flatMap((tag) => (rows.has(tag) ? [] : [[tag, [] as RowEvent[]]])));
    if (fresh.size === 0) return beside;
    for await (const found of search<RowEvent>(query, last, sql, [...fresh.keys()], oldColumnsOf(kinds)))
      for (const event of found) for (const tag of tagsOf(event)) fresh.get(tag)?.push(event);
    for (const [tag, events] of fresh)
      rows.set(
        tag,
        events.sort((a, b) => a.id - b.id),
      );
  }
}

function walk(kinds: Kinds, rows: ReadonlyMap<string, readonly RowEvent[]>, border: Event, side: Direction) {
  const reached = new Map<number, RowEvent>();
  const open: Event[] = [border];
  const [ahead, behind] = side === "later" ? [tagAfter, tagBefore] : [tagBefore, tagAfter];
  for (const event of open) {
    const tag = ahead(event);
    const all = (rows.get(tag ?? "") ?? []).filter(({ tableId }) => tableId === event.tableId);
    // Without a key, equal rows have the same tag, and the order says nothing.
    const isOrdered = (event.key ?? []).length > 0 && !all.some(({ isOvertaken }) => isOvertaken);
    const nearest = side === "later" ? all.find(({ id }) => id > event.id) : all.findLast(({ id }) => id < event.id);
    for (const next of isOrdered ? all.filter((each) => each === nearest) : all) {
      if (next.id === border.id || reached.has(next.id) || behind(next) !== tag) continue;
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
