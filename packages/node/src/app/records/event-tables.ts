/**
 * The two tables that say which records are events, and that find them (docs/spec/node.md §5.12).
 * Each append only adds keys to them. A counter would be shorter, but gathered calls cannot share
 * an entry if they change the same key.
 *
 *     place     time in ms: u48 BE | the number among all events: u32 BE
 *     scope     the first 16 bytes of SHA-256 of a JSON list
 *     EVENTS    the row of each event, as `event-key.ts` of `wire` lays it out
 *     INDEX     scope | place                                ->   the key of the record
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { utf8 } from "@sealane/wire";
import { EVENTS_TABLE, type EventRow, eventKeyIn, eventRowId, readEventRow } from "@sealane/wire/internal";
import { restores } from "../../base/tables.js";

export const INDEX = "sealane.events.index";

export const TIME_BYTES = 6;
export const NUMBER_BYTES = 4;
export const SCOPE_BYTES = 16;

export type Hash = Pick<CryptoSuite, "sha256">;

/** Undefined unless an event has exactly this key. */
export function storedRow(state: Reader, text: string): (EventRow & { readonly id: Uint8Array }) | undefined {
  const key = eventKeyIn(text);
  const id = key && eventRowId(key);
  const value = id && state.get(EVENTS_TABLE, id);
  if (key === undefined || id === undefined || value === undefined) return undefined;
  const row = readEventRow(id, value);
  return row.number === key.number && row.mark === key.mark ? { id, ...row } : undefined;
}

/** A prefix and a name together can be longer than a key. */
export function scopeOf(suite: Hash, prefix: string, name: string | null = null, kind?: "tag" | "id"): Uint8Array {
  const list = kind === undefined ? [prefix, name] : [prefix, name, kind];
  return suite.sha256(utf8(JSON.stringify(list))).slice(0, SCOPE_BYTES);
}

/** The number at the end of the last key that begins so, or 0. */
export function lastNumber(state: Reader, table: string, prefix: Uint8Array): number {
  const [last] = state.entries(table, { prefix, reverse: true, limit: 1 });
  return last === undefined ? 0 : numberOf(last[0].slice(-NUMBER_BYTES));
}

/** The oldest comes first. */
export function restoresIn(state: Reader) {
  if (state.size(restores.name) === 0) return [];
  const all = [...state.map(restores).entries()].map(([kept, restore]) => ({ kept, ...restore }));
  return all.sort((a, b) => a.kept - b.kept);
}

export function bigEndian(number: number, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  for (let at = length - 1, rest = number; at >= 0; at--, rest = Math.floor(rest / 256)) bytes[at] = rest % 256;
  return bytes;
}

export function numberOf(bytes: Uint8Array): number {
  return bytes.reduce((number, byte) => 256 * number + byte, 0);
}
