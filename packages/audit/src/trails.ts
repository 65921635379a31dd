/**
 * Follows one row through the time in which it had no person (docs/spec/audit-log.md §5).
 *
 * Only tags join its events, and a tag is not a row. Several rows can have one at the same time,
 * and a migration can give each row another. A trail is _cut_ where the row may continue elsewhere.
 */
import { type Facts, ownersIn } from "./claims.js";
import type { Kinds } from "./kinds.js";
import type { Half } from "./moves.js";
import type { Found } from "./stored.js";

export type Event = Found & Facts;
export type Direction = "later" | "earlier";

export interface RowEvent extends Event {
  readonly at: string | null;
  readonly copies: number | null;
  /** The triggers of a row can run in another order than its changes. It is then overtaken. */
  readonly isOvertaken: boolean;
  /** Digests of its row before and after it. */
  readonly states: Readonly<Record<Direction, string | null>>;
}

/** What the log has said so far. */
export interface Known {
  /** The events of each tag, by their ids. */
  readonly rows: ReadonlyMap<string, readonly RowEvent[]>;
  readonly halves: ReadonlyMap<number, Half | undefined>;
  /** For the id of an event `found`, whether its comparison has seen keys come or go. */
  readonly isRekeyed: ReadonlyMap<number, boolean>;
}

export interface Trail {
  readonly events: readonly RowEvent[];
  readonly isCut: boolean;
}

const OPPOSITE = { later: "earlier", earlier: "later" } as const;

/**
 * Finds the ownerless events on one side of a person's event. The change that gives the row to the
 * next person is among them, because it has the row as it was before.
 */
export function trailFrom(kinds: Kinds, known: Known, border: Event, side: Direction): Trail {
  const reached = new Map<number, RowEvent>();
  const open: Event[] = [border];
  let isCut = false;
  for (const event of open) {
    const isOwnerless = event !== border || ownerlessSide(kinds, border) === side;
    const step = isOwnerless && mayLeave(known, event, side) ? undefined : neighbours(known, event, side, isOwnerless);
    isCut ||= isOwnerless && (step === undefined || (step.length === 0 && isReplaced(kinds, event, side)));
    for (const next of step ?? []) {
      if (next.id === border.id || reached.has(next.id)) continue;
      const hasNobody = ownersIn(kinds, next)?.every((owner) => owner === null) === true;
      if (!hasNobody && (side === "earlier" || ownerlessSide(kinds, next) !== "earlier")) continue;
      // Such a change can have the old row of one person, and the new row of another.
      if (known.isRekeyed.get(next.id) === true) {
        isCut = true;
        continue;
      }
      if (hasNobody) open.push(next);
      reached.set(next.id, next);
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

/** A comparison gives its events only one tag. */
export function tagOn(side: Direction, { what, tags: [from, to] }: Facts): string | null {
  if (side === "later") return to ?? null;
  return what === "insert" ? null : (from ?? to ?? null);
}

/** A comparison cannot tell a row with a new tag from one that has come and one that has gone. */
function mayLeave(known: Known, { id, what, tags: [, to] }: Event, side: Direction): boolean {
  if (what !== "found") return false;
  const all = known.rows.get(to ?? "") ?? [];
  const [index, step] = [all.findIndex((each) => each.id === id), side === "later" ? 1 : -1];
  const [own, next] = [all[index], all[index + step]];
  // The same row is back if its partition was detached and attached again.
  const isBack = next?.what === "found" && next.states[side] === own?.states[OPPOSITE[side]];
  return known.isRekeyed.get(id) === true || (step * (own?.copies ?? 0) < 0 && !isBack);
}

/** Whether the table was rebuilt on this side of the row's first or last event. */
function isReplaced({ tables }: Kinds, event: Event, side: Direction): boolean {
  const own = tables.get(event.tableId ?? 0);
  if (own === undefined || tagOn(side, event) === null) return false;
  const namesakes = [...tables.values()].filter(({ id, family }) => family === own.family && id !== own.id);
  return side === "later"
    ? !own.isWatched && namesakes.some(({ floor }) => floor > event.id)
    : namesakes.some(({ id, isWatched }) => id < own.id && !isWatched);
}

/**
 * @param isOwnerless - Whether the event shows that its row has no person on that side.
 * @returns Undefined if the log cannot tell which events they are.
 */
function neighbours(known: Known, event: Event, side: Direction, isOwnerless: boolean): RowEvent[] | undefined {
  const half = known.halves.get(event.id);
  if (sideOfHalf(event, half) === side)
    return (known.rows.get(half?.tag ?? "") ?? []).filter(({ id }) => id === half?.id);
  const tag = tagOn(side, event) ?? "";
  const all = (known.rows.get(tag) ?? []).filter(({ tableId }) => tableId === event.tableId);
  const joins = (each: RowEvent): boolean => tagOn(OPPOSITE[side], each) === tag;
  const ahead =
    side === "later" ? all.filter(({ id }) => id > event.id) : all.filter(({ id }) => id < event.id).reverse();
  // A row that was written before a comparison gets its new tag only afterwards.
  if (side === "earlier" && ahead.length === 0 && all.some((each) => mayLeave(known, each, side))) return undefined;
  const hasKey = (event.key ?? []).length > 0;
  if (hasKey && isShared(all, tag)) {
    const state = all.find(({ id }) => id === event.id)?.states[side];
    const same = ahead.find((each) => joins(each) && each.states[OPPOSITE[side]] === state);
    if (same !== undefined) return [same];
    return state != null && ahead.some(joins) ? undefined : [];
  }
  if (all.some(({ isOvertaken }) => isOvertaken)) return isOwnerless ? all.filter(joins) : [];
  if (hasKey) return ahead.slice(0, 1).filter(joins);
  // Without a key, equal rows have the same tag. Each can be this one, until none of them is left.
  const before = all.filter(({ id }) => (side === "later" ? id <= event.id : id < event.id));
  let count = before.reduce((sum, each) => sum + rowsAdded(each, tag), 0);
  const last = ahead.findIndex((each) => {
    count += (side === "later" ? 1 : -1) * rowsAdded(each, tag);
    return count === 0;
  });
  return (last < 0 ? ahead : ahead.slice(0, last + 1)).filter(joins);
}

/** With a deferrable key, a row can take the key of another that has not left it yet. */
function isShared(all: readonly RowEvent[], tag: string): boolean {
  return all.some(
    ({ what, tags: [from, to] }, index) =>
      what === "update" && from !== to && to === tag && all[index - 1]?.tags[1] === tag,
  );
}

function rowsAdded({ tags: [from, to], copies }: RowEvent, tag: string): number {
  return (to === tag ? (copies ?? 1) : 0) - Number(from === tag);
}
