/** Reads changes of a key that have a time. The client's own parsers refuse that field. */
import { WireError } from "@sealane/wire";
import { type KeyHistoryPage, parseKeyHistoryPage } from "@sealane/wire/api";
import type { RecordChange } from "./history.js";

export type TimedChange = RecordChange & {
  /** ISO 8601 in UTC. Entries that a release before 0.3.0 has written have none. */
  readonly time?: string;
};

const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;

/** @throws {WireError} */
export function parseTimedPage(answer: unknown): Omit<KeyHistoryPage, "changes"> & { changes: TimedChange[] } {
  const { changes, ...range } = Object(answer);
  if (!Array.isArray(changes)) throw new WireError("malformed", "it is not the history of a key");
  const page = parseKeyHistoryPage({ ...range, changes: changes.map(withoutTime) });
  return { ...page, changes: page.changes.map((change, at) => withTime(change, Object(changes[at]).time)) };
}

/** @throws {WireError} */
export function parseChangeAt(answer: unknown): TimedChange | undefined {
  const { change } = Object(answer);
  if (change === undefined) throw new WireError("malformed", "it is not the history of a key");
  return change === null ? undefined : parseTimedPage({ changes: [change], from: 1, to: 1, next: null }).changes[0];
}

function withoutTime(change: unknown): unknown {
  const { time: _, ...rest } = Object(change);
  return rest;
}

function withTime(change: RecordChange, time: unknown): TimedChange {
  if (time === undefined) return change;
  if (typeof time !== "string" || !TIME.test(time)) throw new WireError("malformed", "a change has an invalid time");
  const { txId, ...rest } = change;
  return { txId, time, ...rest };
}
