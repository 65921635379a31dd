/**
 * Finds the events of a row from a time in which its person was null. They may be the data of the
 * person who had the row directly before or after that time.
 */

import type { Query } from "../database.js";
import { search, textsSql } from "../events/search.js";
import type { OpenLog } from "../log.js";
import { cellsIn, type Facts, factsSql, oldColumnsOf, ownersIn } from "./claims.js";
import type { Kinds } from "./kinds.js";
import { type Followed, followOwnRows, tablesBeside } from "./lost-rows.js";
import { type Half, otherHalves } from "./moves.js";
import { breaksAmong } from "./seams.js";
import { type Known, ownerlessSide, type Stretch, sideOfHalf, stretchFrom } from "./stretches.js";
import { DIRECTIONS, type Direction, type Event, type RowEvent, TagEvents } from "./tag-events.js";
import { readTimelines, type Timeline } from "./timelines.js";

export interface Ownerless<Own> extends Pick<Followed, "pairs"> {
  /** For each of the person's events that has an ownerless side, the events on that side. */
  readonly beside: ReadonlyMap<Own, Stretch>;
  /** A cut stretch may continue in these other tables, such as a rebuilt one. */
  readonly otherTables: ReadonlySet<number>;
}

/** @param keys - The values of the person. */
export async function ownerlessBeside<Own extends Event>(
  { query, slowQuery }: OpenLog,
  kinds: Kinds,
  last: number,
  own: readonly Own[],
  keys: readonly string[],
): Promise<Ownerless<Own>> {
  const halves = new Map<number, Half | undefined>();
  const readHalves = async (events: readonly Event[]): Promise<void> => {
    const ids = events.flatMap(({ id, what }) =>
      (what === "insert" || what === "delete") && !halves.has(id) ? id : [],
    );
    const found = ids.length === 0 ? undefined : await otherHalves(slowQuery, ids);
    for (const id of ids) halves.set(id, found?.get(id));
  };
  await readHalves(own);
  const timelines = await readTimelines(slowQuery, kinds);
  let borders = own.flatMap((event) => {
    const side = ownerlessSide(kinds, event) ?? sideOfHalf(event, halves.get(event.id));
    const sides = new Set([side ?? [], ownSides(kinds, event, keys)].flat());
    return sides.size === 0 && !wasMigrated(timelines.get(event.tableId)) ? [] : { event, sides: [...sides] };
  });
  const tags = new Map<string, ReadonlyMap<number | null, TagEvents>>();
  const known = { tags, timelines, halves, breaks: new Set<number>(), own: new Set(own.map(({ id }) => id)) };
  // A row gets another tag when its key changes, so each round can lead to more tags.
  for (let fresh: Event[] = borders.map(({ event }) => event); ;) {
    await readHalves(fresh);
    const wanted = fresh.flatMap((event) => [tagsOf(event), halves.get(event.id)?.tag ?? []].flat());
    const unread = [...new Set(wanted)].filter((tag) => !tags.has(tag));
    const read = unread.length === 0 ? [] : [...(await readTags(query, kinds, last, unread))];
    for (const [tag, tables] of read) tags.set(tag, tables);
    const seams = read.flatMap(([, tables]) => [...tables.values()].flatMap((events) => events.seams));
    for (const id of await breaksAmong(slowQuery, kinds, seams)) known.breaks.add(id);

    const beside = new Map<Own, Stretch>();
    for (const { event, sides } of borders) {
      const stretches = sides.map((side) => stretchFrom(kinds, known, event, side));
      const events = stretches.flatMap((each) => each.events);
      const isCut = stretches.some((each) => each.isCut);
      if (ownerlessSide(kinds, event) || events.length > 0 || isCut) beside.set(event, { events, isCut });
    }
    borders = borders.filter(({ event }) => beside.has(event));
    fresh = [...new Set([...beside.values()].flatMap(({ events }) => events.filter(({ id }) => !known.own.has(id))))];
    for (const { id } of fresh) known.own.add(id);
    if (fresh.length > 0) continue;

    const { lost, pairs } = await followOwnRows(slowQuery, kinds, known, keys);
    for (const event of own.filter(({ id }) => lost.has(id)))
      beside.set(event, { events: beside.get(event)?.events ?? [], isCut: true });
    const cut = [...beside].flatMap(([event, { isCut }]) => (isCut ? event : []));
    return { beside, pairs, otherTables: await tablesBeside(slowQuery, kinds, cut) };
  }
}

/** Each of these tags is in the result. */
async function readTags(query: Query, kinds: Kinds, last: number, tags: readonly string[]): Promise<Known["tags"]> {
  const wanted = "select decode(json_array_elements_text($3::json), 'hex')";
  const sql = {
    columns: `${factsSql(kinds)}, iso(e.at) as at, e.rank is not distinct from -1 as "isOvertaken", e.copies,
      json_build_object('earlier', hashtextextended(e.before::text, 0)::text, 'later', hashtextextended(e.after::text, 0)::text) as states`,
    where: `e.notice is null and (e.from_tag in (${wanted}) or e.to_tag in (${wanted}))`,
    clues: { tags: textsSql("$3") },
  };
  const byTag = new Map(tags.map((tag): [string, RowEvent[]] => [tag, []]));
  for await (const found of search<RowEvent>(query, last, sql, tags, oldColumnsOf(kinds)))
    for (const event of found) for (const tag of tagsOf(event)) byTag.get(tag)?.push(event);
  return new Map([...byTag].map(([tag, events]) => [tag, byTable(tag, events)]));
}

/** A table that has replaced another has the same tags. */
function byTable(tag: string, events: readonly RowEvent[]): Map<number | null, TagEvents> {
  const eventsOf = (id: number | null): RowEvent[] => events.filter(({ tableId }) => tableId === id);
  const ids = new Set(events.map(({ tableId }) => tableId));
  return new Map([...ids].map((id) => [id, new TagEvents(tag, eventsOf(id))]));
}

/**
 * The sides on which the row is this person's. The next event there may still have no person,
 * because a migration leaves no event for a row that is written again before the comparison.
 */
function ownSides(kinds: Kinds, event: Facts, keys: readonly string[]): Direction[] {
  const cells = cellsIn(kinds, event);
  const cell = cells.find(({ column }) => column.role === "person");
  // If the tag covers the person, all events with that tag have the same one.
  if (cell === undefined || !event.key?.length || event.key.includes(cell.column.slot)) return [];
  const owners = ownersIn(kinds, event) ?? [];
  // An earlier `person` that still exists says whose the next events are.
  const former = cells.flatMap(({ column, values }) => (column.role === "former" && column.isPresent ? values : []));
  return DIRECTIONS.filter((_, index) =>
    keys.some((key) => key === cell.values[index] || (key === owners[index] && !former.includes(key))),
  );
}

function wasMigrated(timeline: Timeline | undefined): boolean {
  const { settled = [], rebuilds = [], origin } = timeline ?? {};
  return settled.length > 1 || rebuilds.length > 0 || origin !== undefined;
}

function tagsOf({ tags }: Facts): string[] {
  return [...new Set(tags)].filter((tag) => tag !== null);
}
