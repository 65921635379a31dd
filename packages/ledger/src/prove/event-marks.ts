/**
 * Finds out which changes of the map `records` are events (docs/spec/proofs.md §5.11). The entry
 * that appends an event also writes a row of a table that only nodes write.
 */
import type { OpenedStamp } from "@sealane/verify/parts";
import { EVENTS_TABLE, type EventKey, eventKeyIn, eventRowId, readEventRow } from "@sealane/wire/internal";
import type { StampedState } from "../entry/add-stamp.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { writesOf } from "../entry/order.js";

export type EventMark = OpenedStamp["changes"]["shown"][number]["event"];

/** Says whether an entry before this seqno has appended an event with this key. */
export type WasEvent = (key: EventKey, seqno: number) => boolean;

/** @returns A function that gives the mark of each key that the entry changes. */
export function marksIn(entry: DecodedEntry, wasEvent: WasEvent): (key: Uint8Array) => EventMark {
  const appended = new Set(appendedBy(entry).map(nameOf));
  return (bytes) => {
    const key = eventKeyIn(bytes);
    if (key === undefined) return undefined;
    if (appended.has(nameOf(key))) return "appended";
    return wasEvent(key, entry.seqno) ? "changed" : undefined;
  };
}

/** A row is never changed or removed, so its version names the entry of its event. */
export function eventsIn(state: StampedState): WasEvent {
  return (key, seqno) => {
    const id = eventRowId(key);
    const row = state.get(EVENTS_TABLE, id);
    const appendedAt = state.versionOf(EVENTS_TABLE, id)?.seqno ?? seqno;
    return row !== undefined && appendedAt < seqno && nameOf(readEventRow(id, row)) === nameOf(key);
  };
}

/** Learns from a walk through a ledger what `eventsIn` reads from its maps. */
export class EventTrail {
  /** The numbers that each log has given out under each mark. They have no gap. */
  readonly #runs = new Map<string, { readonly first: number; last: number }>();
  /** Only releases up to 0.5.0 could change an event, so this is empty for most ledgers. */
  readonly #changed = new Set<string>();

  readonly wasEvent: WasEvent = (key, seqno) => this.#changed.has(`${seqno} ${nameOf(key)}`);

  /** @param keys - The records that the entry changes, as far as they are wanted. */
  add(entry: DecodedEntry, keys: readonly Uint8Array[]): void {
    const markOf = marksIn(entry, () => false);
    for (const bytes of keys) {
      const key = eventKeyIn(bytes);
      if (key === undefined) continue;
      const { number } = key;
      const log = nameOf({ ...key, number: 0 });
      const run = this.#runs.get(log);
      if (markOf(bytes) === "appended") this.#runs.set(log, { first: run?.first ?? number, last: number });
      else if (run && run.first <= number && number <= run.last) this.#changed.add(`${entry.seqno} ${nameOf(key)}`);
    }
  }
}

function appendedBy({ writeSet }: DecodedEntry): EventKey[] {
  return writesOf(writeSet, EVENTS_TABLE)?.map((row) => readEventRow(...row)) ?? [];
}

function nameOf({ log, number, mark = "" }: EventKey): string {
  return `${number} ${mark} ${log}`;
}
