/**
 * The rule of events: only an append makes one, and nothing changes or removes it. Each transaction
 * of an application is held against this rule when it ends (docs/spec/node.md §5.12).
 */
import type { Reader, Transaction } from "@sealane/kv";
import type { MapWrites, WriteSet } from "@sealane/wire";
import { EVENT_DIGITS, EVENTS_TABLE, eventKeyIn, eventRowsOf } from "@sealane/wire/internal";
import { RequestError } from "../../base/errors.js";
import { restores } from "../../base/tables.js";
import { lastNumber, restoresIn, storedRow } from "./event-tables.js";
import { records } from "./stored.js";

export type Row = readonly [map: string, key: Uint8Array, value: Uint8Array];

/** What the appends of a transaction have written, by their keys. Some may have been undone. */
const appended = new WeakMap<Transaction, Map<string, readonly Row[]>>();
/** A handler can write any bytes as a key. */
const lenient = new TextDecoder("utf-8", { ignoreBOM: true });

/** The only way to write an event. @param rows - The record, and then its rows in the tables. */
export function putEvent(tx: Transaction, key: string, rows: readonly Row[]): void {
  for (const row of rows) tx.put(...row);
  appended.set(tx, (appended.get(tx) ?? new Map()).set(key, rows));
}

/**
 * @param writeSet - Of that transaction.
 * @param before - The state without it.
 * @returns whether it appends, and changes no other record.
 * @throws RequestError `forbidden`.
 */
export function assertEventsKept(tx: Transaction, writeSet: WriteSet, before: Reader): boolean {
  const own = new Set<string>();
  let rowsLeft = 0;
  for (const [key, rows] of appended.get(tx) ?? []) {
    if (!rows.every((row) => tx.holds(...row))) continue;
    own.add(key);
    rowsLeft += rows.length - 1;
  }
  let hasOthers = false;
  for (const changes of writeSet) {
    if (changes.name.startsWith(EVENTS_TABLE) || changes.name === restores.name) {
      rowsLeft -= changes.writes.length + changes.removes.length;
    } else if (changes.name === records.name && (own.size > 0 || before.size(EVENTS_TABLE) > 0)) {
      const others = keysOf(changes).filter((key) => !own.has(key));
      for (const key of others) assertChangeable(tx, key, before);
      hasOthers = others.length > 0;
    }
  }
  if (rowsLeft === 0) return own.size > 0 && !hasOthers;
  throw new RequestError("forbidden", `Only an append writes to the tables ${EVENTS_TABLE} and ${restores.name}.`);
}

/**
 * The rule for one record. A call asks early, so that the calls gathered with it can succeed.
 * @param before - A state in which the record has not been changed yet.
 * @throws RequestError `forbidden` for an event, and for a new record that would look like one. It
 * is no `conflict`, because a loop of compare-and-set would repeat that for ever.
 */
export function assertChangeable(state: Reader, key: string, before: Reader = state): void {
  const { log, number = 0, mark } = eventKeyIn(key) ?? {};
  if (log === undefined || lastNumber(state, EVENTS_TABLE, eventRowsOf(log)) === 0) return;
  if (storedRow(state, key) !== undefined) throw neverChanges(key);
  // A time in seconds has ten digits too, and no log is likely to count that far.
  const isKept =
    number < 10 ** (EVENT_DIGITS - 1) && (mark === undefined || restoresIn(state).some((each) => each.mark === mark));
  if (isKept && !before.map(records).has(key))
    throw new RequestError("forbidden", `The key ${key} is kept for an appended record. Choose another key.`);
}

export function isEvent(state: Reader, map: string, key: Uint8Array): boolean {
  return map === records.name && storedRow(state, lenient.decode(key)) !== undefined;
}

export function neverChanges(key: string): RequestError {
  return new RequestError("forbidden", `The record ${key} was appended, so it never changes. Append a correction.`);
}

/**
 * A migration that loops over all records must not fail because some of them are events.
 * @returns its writes without the changes of events, and how many those were.
 */
export function withoutEvents(writeSet: WriteSet, before: Reader): { writeSet: WriteSet; skipped: number } {
  const all = writeSet.find(({ name }) => name === records.name);
  if (all === undefined || before.size(EVENTS_TABLE) === 0) return { writeSet, skipped: 0 };
  const { name } = all;
  const writes = all.writes.filter(([key]) => !isEvent(before, name, key));
  const removes = all.removes.filter((key) => !isEvent(before, name, key));
  const kept = writes.length + removes.length;
  return {
    writeSet: writeSet.flatMap((changes) => (changes !== all ? changes : kept > 0 ? { name, writes, removes } : [])),
    skipped: all.writes.length + all.removes.length - kept,
  };
}

function keysOf({ writes, removes }: MapWrites): string[] {
  return [...writes.map(([key]) => key), ...removes].map((key) => lenient.decode(key));
}
