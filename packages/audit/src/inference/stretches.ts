/**
 * Follows one row through a _stretch_, which is a time in which it had no person. A stretch is
 * _cut_ where the row may continue elsewhere.
 */
import { type Facts, ownersIn } from "./claims.js";
import type { Kinds } from "./kinds.js";
import type { Half } from "./moves.js";
import { type Direction, type Event, type RowEvent, type TagEvents, tagOn } from "./tag-events.js";
import type { Timelines } from "./timelines.js";

/** What the log has said so far. */
export interface Known {
  /** The events of each tag in each table. */
  readonly tags: ReadonlyMap<string, ReadonlyMap<number | null, TagEvents>>;
  readonly timelines: Timelines;
  readonly halves: ReadonlyMap<number, Half | undefined>;
  /** The ids of the events that may be of another row than the previous one with their key. */
  readonly breaks: ReadonlySet<number>;
  /** The ids of the person's events, and of those in the stretches beside them. */
  readonly own: ReadonlySet<number>;
}

export interface Stretch {
  readonly events: readonly RowEvent[];
  readonly isCut: boolean;
}

/**
 * Finds the ownerless events on one side of a person's event. The change that gives the row to the
 * next person is among them, because it has the row as it was before.
 */
export function stretchFrom(kinds: Kinds, known: Known, border: Event, side: Direction): Stretch {
  const reached = new Map<number, RowEvent>();
  const taken = new Set<readonly RowEvent[]>();
  const open: Event[] = [border];
  let isCut = false;
  for (const event of open) {
    const isOwnerless = event !== border || ownerlessSide(kinds, border) === side;
    const step = isOwnerless && mayHaveTwoRows(known, event) ? undefined : neighbours(known, event, side, isOwnerless);
    isCut ||= isOwnerless && (step === undefined || isRebuilt(known, event, side, step));
    if (step === undefined || taken.has(step)) continue;
    taken.add(step);
    for (const next of step) {
      if (next.id === border.id || reached.has(next.id)) continue;
      const hasNobody = ownersIn(kinds, next)?.every((owner) => owner === null) === true;
      const belongs = hasNobody || (side === "later" && endsStretch(kinds, event, next));
      if (mayHaveTwoRows(known, next) || known.breaks.has(Math.max(event.id, next.id))) {
        isCut ||= isOwnerless || belongs;
      } else if (belongs) {
        if (hasNobody) open.push(next);
        reached.set(next.id, next);
      }
    }
  }
  return { events: [...reached.values()], isCut };
}

/** Says on which side of this change the row has no person, if it has one on the other side. */
export function ownerlessSide(kinds: Kinds, event: Facts): Direction | undefined {
  const [after = null, before = null] = (event.isChange && ownersIn(kinds, event)) || [];
  if ((after === null) === (before === null)) return undefined;
  return after === null ? "later" : "earlier";
}

export function sideOfHalf({ id }: Event, half: Half | undefined): Direction | undefined {
  if (half === undefined) return undefined;
  return half.id > id ? "later" : "earlier";
}

/** Whether `next` gives a row without a person to one. A backfill of a new column only seems to. */
function endsStretch(kinds: Kinds, previous: Facts, next: Facts): boolean {
  const [owner = null] = ownersIn(kinds, previous) ?? [];
  return ownerlessSide(kinds, next) === "earlier" && (owner === null || next.persons?.[1] !== owner);
}

/** Whether the event may have the old values of one row, and the new values of another. */
function mayHaveTwoRows({ breaks }: Known, { id, what }: Event): boolean {
  return what === "found" && breaks.has(id);
}

/** Whether the table was rebuilt between this event of a row and its next ones on that side. */
function isRebuilt({ timelines }: Known, event: Event, side: Direction, step: readonly RowEvent[]): boolean {
  const { origin, rebuilds = [] } = timelines.get(event.tableId) ?? {};
  const hasRow = tagOn(side, event) !== null;
  if (side === "earlier") return origin !== undefined && step.length === 0 && (hasRow || event.id < origin.end);
  return hasRow && rebuilds.some(({ first }) => first > event.id && step.every(({ id }) => id > first));
}

/**
 * @param isOwnerless - Whether the event shows that its row has no person on that side.
 * @returns Undefined if the log cannot tell which events they are.
 */
function neighbours(
  known: Known,
  event: Event,
  side: Direction,
  isOwnerless: boolean,
): readonly RowEvent[] | undefined {
  const half = known.halves.get(event.id);
  const isMove = half !== undefined && sideOfHalf(event, half) === side;
  const events = known.tags.get(isMove ? half.tag : (tagOn(side, event) ?? ""))?.get(event.tableId);
  if (events === undefined) return [];
  return isMove ? [events.get(half.id) ?? []].flat() : events.neighbours(event.id, side, isOwnerless, known.own);
}
