/**
 * Finds the _loose ends_ of a tag, at which a row has got or lost it without a trigger. The row may
 * continue at a loose end of another tag.
 */
import type { Direction, RowEvent } from "./tag-events.js";
import type { Rebuild, Timeline } from "./timelines.js";

export interface LooseEnd {
  readonly event: RowEvent;
  /** The side of the event that shows the row. */
  readonly shown: Direction;
  /** The direction in which the row may continue. */
  readonly side: Direction;
  /** The rebuild, or the event of the comparison that has found it. */
  readonly cause: Rebuild | RowEvent;
  /** It is an insert that may have filled a rebuilt table, or may have made a new row. */
  readonly isOptional?: boolean;
}

/**
 * Each of several equal rows has an end of its own.
 * @param events - All that one table has with this tag, in their order.
 */
export function looseEndsOf(tag: string, events: readonly RowEvent[], timeline: Timeline): LooseEnd[] {
  const { origin, rebuilds, truncated } = timeline;
  const ends: LooseEnd[] = [];
  /** The last event of each row that has the tag, and the writes of rows that the log lacked. */
  let [rows, early]: [RowEvent[], RowEvent[]] = [[], []];
  for (const [index, event] of events.entries()) {
    const [from, to] = event.tags;
    const copies = event.copies ?? 1;
    if (event.what !== "found" && event.what !== "baseline") {
      if (from === tag && rows.pop() === undefined) early.push(event);
      if (to === tag) rows.push(event);
      if (origin && event.what === "insert")
        ends.push({ event, shown: "later", side: "earlier", cause: origin, isOptional: event.id > origin.end });
    } else if (copies === 0) {
      rows.fill(event);
    } else {
      const cause = event.what === "found" ? event : origin;
      for (let count = 0; count < copies; count++) {
        const write = early.pop();
        if (write === undefined) rows.push(event);
        if (cause) ends.push({ event: write ?? event, shown: write ? "earlier" : "later", side: "earlier", cause });
      }
      // If a new row has taken the key meanwhile, the comparison shows only that one.
      for (const last of rows.splice(0, -copies))
        if (cause) ends.push({ event: last, shown: "later", side: "later", cause });
    }
    const next = events[index + 1]?.id ?? Number.POSITIVE_INFINITY;
    const until = Math.min(next, truncated.find((id) => id > event.id) ?? next);
    for (const cause of rebuilds.filter(({ first }) => event.id < first && first < until))
      for (const last of rows) ends.push({ event: last, shown: "later", side: "later", cause });
    if (until < next) [rows, early] = [[], []];
  }
  return ends;
}

/**
 * Joins the ends of one comparison or rebuild that have the same values, and opposite directions.
 * @returns The pairs, and the ends that needed a partner and have none.
 */
export function joinEnds(
  ends: readonly LooseEnd[],
  valuesOf: (end: LooseEnd) => string | undefined,
): { pairs: [LooseEnd, LooseEnd][]; single: LooseEnd[] } {
  const waiting = new Map<string | undefined, LooseEnd[]>();
  const pairs: [LooseEnd, LooseEnd][] = [];
  for (const end of [...ends.filter((each) => !each.isOptional), ...ends.filter((each) => each.isOptional)]) {
    const equal = waiting.get(valuesOf(end)) ?? [];
    waiting.set(valuesOf(end), equal);
    const partner = equal[0]?.side === end.side ? undefined : equal.pop();
    if (partner !== undefined) pairs.push([partner, end]);
    else if (!end.isOptional) equal.push(end);
  }
  return { pairs, single: [...waiting.values()].flat() };
}
