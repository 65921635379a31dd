/**
 * The two tables that say which records are events, and that find them (docs/spec/node.md §5.12).
 * Each append only adds keys to them. A counter would be shorter, but gathered calls cannot share
 * an entry if they change the same key.
 *
 *     place     time in ms: u48 BE | the number among all events: u32 BE
 *     scope     the first 16 bytes of SHA-256 of a JSON list
 *     EVENTS    prefix | 0 | the number in its log: u32 BE   ->   place | the recorded caller | 0 | mark
 *     INDEX     scope | place                                ->   the key of the record
 *
 * A restore can lose events, and their numbers then return. Their keys must not, because programs
 * store them. So each later key ends with the mark of the restore, as in `0000000002-3fa94c1e`.
 * Before the first restore, a row has neither the mark nor the zero before it.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { concatBytes, fromUtf8, utf8 } from "@sealane/wire";
import { MARK_CHARS, restores } from "../../base/tables.js";

export const EVENTS = "sealane.events";
export const INDEX = "sealane.events.index";

/** A map has at most 2^31 keys. With leading zeros, keys have the order of their numbers. */
export const DIGITS = 10;
/** The prefix, the digits and the mark of a key. */
export const NUMBERED: RegExp = new RegExp(`^(|.*/)(\\d{${DIGITS}})(?:-([0-9a-f]{${MARK_CHARS}}))?$`);
export const TIME_BYTES = 6;
export const NUMBER_BYTES = 4;
export const PLACE_BYTES: number = TIME_BYTES + NUMBER_BYTES;
const NUMBER_MAX = 2 ** 32 - 1;
export const SCOPE_BYTES = 16;

export type Hash = Pick<CryptoSuite, "sha256">;

/** Undefined unless an event has exactly this key. */
export function storedRow(state: Reader, key: string) {
  const [, prefix, digits, mark] = NUMBERED.exec(key) ?? [];
  if (prefix === undefined || Number(digits) > NUMBER_MAX) return undefined;
  const id = concatBytes(logOf(prefix), bigEndian(Number(digits), NUMBER_BYTES));
  const row = state.get(EVENTS, id);
  if (row === undefined) return undefined;
  const rest = fromUtf8(row.slice(PLACE_BYTES));
  const hasMark = rest.at(-MARK_CHARS - 1) === "\0";
  if (mark !== (hasMark ? rest.slice(-MARK_CHARS) : undefined)) return undefined;
  return { id, row, caller: (hasMark ? rest.slice(0, -MARK_CHARS - 1) : rest) || undefined };
}

/** No prefix has a control character, so the logs `a/` and `a/b/` stay apart. */
export function logOf(prefix: string): Uint8Array {
  return utf8(`${prefix}\0`);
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
