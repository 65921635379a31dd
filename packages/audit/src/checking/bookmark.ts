/**
 * Where the last `check` has ended. The database keeps it, so the owner of the log and its relays
 * could forge it. A full check takes nothing from it.
 */
import { fieldsOf } from "@sealane/wire";
import type { Query } from "../database.js";

/** A place between two batches. Times are the ledger's, in ms since 1970. */
export interface Position {
  /** The events before this time have the numbers up to `number`, and no id above `id`. */
  readonly time: number;
  readonly number: number;
  readonly id: number;
}

export const BEGINNING: Position = { time: 0, number: 0, id: 0 };

export interface Bookmark {
  /** The number of the last notice of a restore, and the loosest `lateMs` since the full check. */
  readonly restore: number;
  readonly lateMs: number;
  /** Later events are new. */
  readonly end: Position;
  /** Each event has been checked at this time or later. */
  readonly checkedAt: number;
  /** A round checks the events before `roundEnd` again, and has come this far. */
  readonly round: Position;
  readonly roundEnd: number;
  /** The events with open findings arrived in this period, if it is not empty. */
  readonly openSince: number;
  readonly openUntil: number;
  /** How many `added` events are open. */
  readonly added: number;
  /** For the id of each table without a finding: each row has agreed at this time or later. */
  readonly tables: Readonly<Record<string, number>>;
}

/** A damaged bookmark counts as none. */
export async function readBookmark(query: Query): Promise<{ text: string | null; bookmark?: Bookmark }> {
  const [{ text = null } = {}] = await query<{ text: string }>("select content as text from bookmark");
  try {
    const bookmark: unknown = JSON.parse(text ?? "");
    return isBookmark(bookmark) ? { text, bookmark } : { text };
  } catch {
    return { text };
  }
}

/** @param later - With a text, the next check is a full one. */
export async function moveBookmark(
  query: Query,
  earlier: string | null,
  later: Bookmark | string,
  hasFindings: boolean,
): Promise<void> {
  await query("select move_bookmark($1, $2, $3::boolean)", earlier, later, hasFindings);
}

/** The last time that a `Date` can have. */
export const TIME_MAX = 8.64e15;

function isBookmark(json: unknown): json is Bookmark {
  const { restore, lateMs, end, checkedAt, round, roundEnd, openSince, openUntil, added, tables } = fieldsOf(json);
  const positions = [end, round].map(fieldsOf).flatMap(({ time, number, id }) => [time, number, id]);
  const numbers = [restore, lateMs, checkedAt, roundEnd, openSince, openUntil, added, ...positions];
  const isCount = (each: unknown) =>
    typeof each === "number" && Number.isInteger(each) && each >= 0 && each <= TIME_MAX;
  return typeof tables === "object" && tables !== null && [...numbers, ...Object.values(tables)].every(isCount);
}
