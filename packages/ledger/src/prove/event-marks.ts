/**
 * Finds out which changes of the map `records` are events (docs/spec/proofs.md §5.11). The entry
 * that appends an event also writes a row of a table that only nodes write (docs/spec/node.md
 * §5.12):
 *
 *     prefix | 0 | number: u32 BE   ->   10 bytes | caller | after a restore: 0 | its mark
 */
import { eventKeyIn } from "@sealane/verify/internal";
import type { OpenedStamp } from "@sealane/verify/parts";
import { concatBytes, utf8 } from "@sealane/wire";
import type { StampedState } from "../entry/add-stamp.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { writesOf } from "../entry/order.js";

export const EVENTS_TABLE = "sealane.events";
const NUMBER_BYTES = 4;
const PLACE_BYTES = 10;
const MARK_CHARS = 8;
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

type EventKey = NonNullable<ReturnType<typeof eventKeyIn>>;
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
    const id = concatBytes(utf8(`${key.log}\0`), new Uint8Array(NUMBER_BYTES));
    new DataView(id.buffer, id.byteOffset).setUint32(id.length - NUMBER_BYTES, key.number);
    const row = state.get(EVENTS_TABLE, id);
    const appendedAt = state.versionOf(EVENTS_TABLE, id)?.seqno ?? seqno;
    return row !== undefined && appendedAt < seqno && nameOf(keyOf([id, row])) === nameOf(key);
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
  return writesOf(writeSet, EVENTS_TABLE)?.map(keyOf) ?? [];
}

function keyOf([id, row]: readonly [Uint8Array, Uint8Array]): EventKey {
  const hasMark = row.length > PLACE_BYTES + MARK_CHARS && row.at(-MARK_CHARS - 1) === 0;
  return {
    log: decoder.decode(id.subarray(0, -NUMBER_BYTES - 1)),
    number: id.subarray(-NUMBER_BYTES).reduce((number, byte) => 256 * number + byte, 0),
    mark: hasMark ? decoder.decode(row.subarray(-MARK_CHARS)) : undefined,
  };
}

function nameOf({ log, number, mark = "" }: EventKey): string {
  return `${number} ${mark} ${log}`;
}
