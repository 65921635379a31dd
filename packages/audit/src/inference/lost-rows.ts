/**
 * Follows the person's own rows through migrations. A row that the log cannot find on the other
 * side of one may be there without a person.
 */

import type { Query } from "../database.js";
import { actionTerms, anyEventSql, personlessClues } from "../events/search.js";
import { DISOWNING } from "../sql/indexing.js";
import { type Facts, ownersIn } from "./claims.js";
import { type Kinds, personColumn, type Table } from "./kinds.js";
import { joinEnds, type LooseEnd, looseEndsOf } from "./loose-ends.js";
import { COMPARISON } from "./rewritten-rows.js";
import { commonValues } from "./seams.js";
import type { Known } from "./stretches.js";
import { DIRECTIONS, type Direction, type RowEvent, type Seam } from "./tag-events.js";

/** Both have the ids of the person's events. */
export interface Followed {
  readonly lost: Set<number>;
  /** Each pair shows one row on both sides of a migration. One alone would count as lost. */
  readonly pairs: [number, number][];
}

/** Whether the row is the person's on that side of the event. */
type IsOwn = (event: RowEvent, side: Direction) => boolean;

export async function followOwnRows(
  slowQuery: Query,
  kinds: Kinds,
  known: Known,
  keys: readonly string[],
): Promise<Followed> {
  const isOwn: IsOwn = (event, side) =>
    known.own.has(event.id) && keys.some((key) => key === ownerOn(kinds, event, side));
  const { lost, pairs }: Followed = { lost: new Set(), pairs: [] };
  const ownerlessAround = ownerlessTables(slowQuery, kinds);
  const seams = [...known.tags.values()].flatMap((tables) => [...tables.values()].flatMap((events) => events.seams));
  for (const seam of seams.filter(({ next }) => known.breaks.has(next.id)))
    for (const event of besideStranger(kinds, seam, isOwn))
      if ((await ownerlessAround(event)).length > 0) lost.add(event.id);

  for (const ends of endsByCause(known, isOwn)) {
    const tables = ends.every(({ isOptional }) => isOptional) ? [] : await ownerlessAround(ends[0].event);
    if (tables.length === 0) continue;
    const values = await commonValues(slowQuery, kinds, ends);
    const joined = joinEnds(ends, (end) => values.get(end));
    for (const [one, other] of joined.pairs) pairs.push([one.event.id, other.event.id]);
    for (const side of DIRECTIONS) {
      const single = joined.single.filter((end) => end.side === side);
      if (single[0] && (await mayContinue(slowQuery, single[0], tables)))
        for (const { event } of single) lost.add(event.id);
    }
  }
  return { lost, pairs };
}

/** Lists the other tables of these events' families that have ownerless events. */
export async function tablesBeside(slowQuery: Query, kinds: Kinds, events: readonly Facts[]): Promise<Set<number>> {
  const ownerlessAround = ownerlessTables(slowQuery, kinds);
  const ids = new Set<number>();
  for (const event of events) for (const id of await ownerlessAround(event)) ids.add(id);
  for (const { tableId } of events) ids.delete(tableId ?? 0);
  return ids;
}

function ownerOn(kinds: Kinds, event: RowEvent, side: Direction): string | null {
  return ownersIn(kinds, event)?.[DIRECTIONS.indexOf(side)] ?? null;
}

/** The person's event at this seam, if the key is another person's on its other side. */
function besideStranger(kinds: Kinds, { previous, next }: Seam, isOwn: IsOwn): RowEvent[] {
  const sides: [RowEvent, Direction][] = [
    [next.what === "found" ? next : (previous ?? next), "later"],
    [next, "earlier"],
  ];
  const hasStranger = sides.some((each) => !isOwn(...each) && ownerOn(kinds, ...each) !== null);
  return hasStranger ? sides.filter((each) => isOwn(...each)).map(([event]) => event) : [];
}

/** The loose ends of the person's rows, for each comparison and each rebuild. */
function endsByCause({ tags, timelines }: Known, isOwn: IsOwn): Iterable<[LooseEnd, ...LooseEnd[]]> {
  const groups = new Map<unknown, [LooseEnd, ...LooseEnd[]]>();
  for (const [tag, tables] of tags) {
    for (const [tableId, { all }] of tables) {
      const timeline = timelines.get(tableId);
      if (timeline === undefined) continue;
      for (const end of looseEndsOf(tag, all, timeline).filter(({ event, shown }) => isOwn(event, shown))) {
        const { cause } = end;
        const key = "id" in cause ? (timeline.settled.find((id) => id > cause.id) ?? timeline) : cause;
        const group = groups.get(key);
        if (group === undefined) groups.set(key, [end]);
        else group.push(end);
      }
    }
  }
  return groups.values();
}

/**
 * A comparison that has only removed rows, as after a dropped partition, has moved none.
 * @param tables - Those that have ownerless events.
 */
async function mayContinue(slowQuery: Query, { cause, side }: LooseEnd, tables: readonly number[]): Promise<boolean> {
  if (!("id" in cause)) return tables.some((id) => (side === "later" ? id >= cause.to : id <= cause.from));
  const isOpposite = side === "later" ? "copies > 0" : "copies < 0 and before is not null";
  const sql = `select from (${COMPARISON}) as e where ${isOpposite} limit 1`;
  return (await slowQuery(sql, cause.id, cause.tableId)).length > 0;
}

/** @returns A function that lists the tables of an event's family that have ownerless events. */
function ownerlessTables(slowQuery: Query, { tables }: Kinds): (event: Facts) => Promise<number[]> {
  const answers = new Map<number, boolean>();
  return async ({ tableId }) => {
    const family = [...tables.values()].filter((table) => table.family === tables.get(tableId ?? 0)?.family);
    for (const table of family)
      if (!answers.has(table.id)) answers.set(table.id, (await slowQuery(ownerlessSql(table))).length > 0);
    return family.map(({ id }) => id).filter((id) => answers.get(id));
  };
}

function ownerlessSql(table: Table): string {
  const clues = { ...personlessClues([table]), values: actionTerms(`${table.id}${DISOWNING}`) };
  return `select from ${anyEventSql(clues)} as e
    where table_id = ${table.id} and coalesce(after, before) is not null
      and coalesce(persons[case when after is null then 2 else 1 end], (coalesce(after, before))[${personColumn(table)?.slot ?? 0}]) is null
    limit 1`;
}
