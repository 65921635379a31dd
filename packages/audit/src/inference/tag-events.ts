/**
 * Says which events of one tag belong to the same row. A tag is not a row. Several rows can have
 * one at the same time, and a migration can give each row another.
 */

import type { Found } from "../events/stored.js";
import type { Facts } from "./claims.js";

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

/** The row has changed without a trigger: in the event `next`, or between the two. */
export interface Seam {
  readonly previous: RowEvent | undefined;
  readonly next: RowEvent;
}

/** A time in which a table without a key had one or more equal rows. */
interface Span {
  /** The events at which a row of this span continues in that direction. */
  readonly joins: Record<Direction, RowEvent[]>;
  /** The events that have added such a row, and those that have removed one. */
  readonly ends: Record<Direction, RowEvent[]>;
  rows: number;
  rowsMax: number;
}

/** Each equal row leads to the events of all others, so the work is the square of their number. */
const EQUAL_ROWS_MAX = 250;
const OPPOSITE = { later: "earlier", earlier: "later" } as const;
const STEP = { later: 1, earlier: -1 } as const;
export const DIRECTIONS = ["later", "earlier"] as const;

/** A comparison gives its events only one tag. */
export function tagOn(side: Direction, { what, tags: [from, to] }: Facts): string | null {
  if (side === "later") return to ?? null;
  return what === "insert" ? null : (from ?? to ?? null);
}

export class TagEvents {
  readonly #tag: string;
  readonly all: readonly RowEvent[];
  readonly #indexes: ReadonlyMap<number, number>;
  /** With a deferrable key, a row can take the key of another that has not left it yet. */
  readonly #isShared: boolean;
  /** It is there if the order of the events says nothing. */
  readonly #unordered: Span["joins"] | undefined;
  readonly #mayLeave: readonly Direction[];
  readonly #spans = new Map<number, Span>();

  /** @param events - All that one table has with this tag. */
  constructor(tag: string, events: readonly RowEvent[]) {
    const all = events.toSorted((a, b) => a.id - b.id);
    const joining = (side: Direction): RowEvent[] => all.filter((each) => this.#joins(each, side));
    this.#tag = tag;
    this.all = all;
    this.#indexes = new Map(all.map(({ id }, index) => [id, index]));
    this.#isShared = all.some(
      ({ what, tags: [from, to] }, index) =>
        what === "update" && from !== to && to === tag && all[index - 1]?.tags[1] === tag,
    );
    if (all.some(({ isOvertaken }) => isOvertaken))
      this.#unordered = { later: joining("later"), earlier: joining("earlier") };
    this.#mayLeave = DIRECTIONS.filter((side) => all.some(({ id }) => this.#leavesAt(id, side)));
    if (!all.some(hasKey)) this.#findSpans();
  }

  get seams(): Seam[] {
    const isOrdered = !this.#isShared && this.#unordered === undefined;
    return this.all.flatMap((next, index) => {
      const previous = this.all[index - 1];
      const isJoined = isOrdered && previous && this.#joins(previous, "earlier") && this.#joins(next, "later");
      const isSeam = next.what === "found" ? next.isChange : isJoined && previous.states.later !== next.states.earlier;
      return isSeam && hasKey(next) ? { previous, next } : [];
    });
  }

  get(id: number): RowEvent | undefined {
    return this.all[this.#indexes.get(id) ?? -1];
  }

  /**
   * Events that have the same neighbours get the same array.
   * @param own - The ids of the events that are known to be of the person's rows.
   * @returns Undefined if the log cannot tell which events they are.
   */
  neighbours(
    id: number,
    side: Direction,
    isOwnerless: boolean,
    own: ReadonlySet<number>,
  ): readonly RowEvent[] | undefined {
    if (isOwnerless && this.#leavesAt(id, side)) return undefined;
    const next = this.#nearest(id, side, () => true);
    const adjacent = next !== undefined && this.#joins(next, side) ? [next] : [];
    // A row that was written before a comparison gets or loses its tag only afterwards.
    if (adjacent.length === 0 && this.#mayLeave.includes(side)) return undefined;
    const span = this.#spans.get(id);
    if (span === undefined && this.#isShared) return this.#withSameState(id, side);
    // Each of several equal rows can be this one. That does no harm only if all are the person's.
    if (span !== undefined && span.rowsMax > 1) {
      const ends = span.ends[OPPOSITE[side]];
      const areOwn = ends.length <= EQUAL_ROWS_MAX && ends.every((each) => own.has(each.id));
      return areOwn && (side === "later" || span.rows === 0) ? span.joins[side] : undefined;
    }
    if (this.#unordered !== undefined) return isOwnerless ? this.#unordered[side] : [];
    return adjacent;
  }

  #withSameState(id: number, side: Direction): RowEvent[] | undefined {
    const state = this.get(id)?.states[side];
    const same = this.#nearest(id, side, (each) => this.#joins(each, side) && each.states[OPPOSITE[side]] === state);
    if (same !== undefined) return [same];
    return state != null && this.#nearest(id, side, (each) => this.#joins(each, side)) ? undefined : [];
  }

  /** A comparison cannot tell a row with a new tag from one that has come and one that has gone. */
  #leavesAt(id: number, side: Direction): boolean {
    const own = this.get(id);
    if (own?.what !== "found" || STEP[side] * (own.copies ?? 0) >= 0) return false;
    // The same row is back if its partition was detached and attached again.
    const next = this.#nearest(id, side, () => true);
    return next?.what !== "found" || next.states[side] !== own.states[OPPOSITE[side]];
  }

  #nearest(id: number, side: Direction, fits: (event: RowEvent) => boolean): RowEvent | undefined {
    for (let index = (this.#indexes.get(id) ?? Number.NaN) + STEP[side]; ; index += STEP[side]) {
      const event = this.all[index];
      if (event === undefined || fits(event)) return event;
    }
  }

  /** Whether a row with this tag can reach the event in that direction. */
  #joins(event: RowEvent, side: Direction): boolean {
    return tagOn(OPPOSITE[side], event) === this.#tag;
  }

  #findSpans(): void {
    let span: Span | undefined;
    for (const event of this.all) {
      if (span === undefined || span.rows === 0)
        span = { joins: { later: [], earlier: [] }, ends: { later: [], earlier: [] }, rows: 0, rowsMax: 0 };
      const [from, to] = event.tags;
      const added = (to === this.#tag ? (event.copies ?? 1) : 0) - Number(from === this.#tag);
      span.rows += added;
      span.rowsMax = Math.max(span.rowsMax, span.rows);
      if (added !== 0) span.ends[added > 0 ? "earlier" : "later"].push(event);
      for (const side of DIRECTIONS) if (this.#joins(event, side)) span.joins[side].push(event);
      this.#spans.set(event.id, span);
    }
  }
}

function hasKey({ key }: Facts): boolean {
  return key !== null && key.length > 0;
}
