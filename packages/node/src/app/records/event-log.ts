/**
 * Numbers appended records, protects them, and finds them again (docs/spec/node.md §5.12).
 *
 * An event is an ordinary record, so proofs and reports know nothing of this file. Two tables of
 * the node say which records are events. Each append only adds keys to them. A counter would be
 * shorter, but gathered calls cannot share an entry if they change the same key.
 *
 *     place     time in ms: u48 BE | the number among all events: u32 BE
 *     scope     the first 16 bytes of SHA-256 of the JSON [prefix, caller or null]
 *     EVENTS    prefix | 0 | the number in its log: u32 BE   ->   place | the recorded caller | 0 | mark
 *     INDEX     scope | place                                ->   the key of the record
 *
 * A restore can lose events, and their numbers then return. Their keys must not, because programs
 * store them. So each later key ends with the mark of the restore, as in `0000000002-3fa94c1e`.
 * Before the first restore, a row has neither the mark nor the zero before it.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Reader, Transaction } from "@sealane/kv";
import { concatBytes, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { isName, KEY_CHARS_MAX } from "@sealane/wire/api";
import { callerParts } from "@sealane/wire/internal";
import { conflict, malformed, RequestError } from "../../base/errors.js";
import { MARK_CHARS, restores } from "../../base/tables.js";
import { encodedValue, records } from "./stored.js";

const EVENTS = "sealane.events";
const INDEX = "sealane.events.index";

/** A map has at most 2^31 keys. With leading zeros, keys have the order of their numbers. */
const DIGITS = 10;
const NUMBERED = new RegExp(`^(|.*/)(\\d{${DIGITS}})(?:-([0-9a-f]{${MARK_CHARS}}))?$`);
const NUMBER_MAX = 2 ** 32 - 1;
const PREFIX_CHARS_MAX = KEY_CHARS_MAX - DIGITS;
/** Each part of a prefix costs each of its events two keys in the index. */
const PREFIX_PARTS_MAX = 4;
const SCOPE_BYTES = 16;
const TIME_BYTES = 6;
const NUMBER_BYTES = 4;
const PLACE_BYTES = TIME_BYTES + NUMBER_BYTES;

type Hash = Pick<CryptoSuite, "sha256">;

export interface NewEvent {
  /** From `logPrefix`. */
  readonly prefix: string;
  readonly value: unknown;
  /** The caller and the time of the entry. */
  readonly caller: string | undefined;
  readonly timeMs: number;
}

export interface FoundEvent extends Pick<NewEvent, "caller" | "timeMs"> {
  readonly key: string;
  readonly value: Uint8Array;
  readonly txId: TxId;
}

export interface EventQuestion {
  /** From `logPrefix`. */
  readonly prefix: string;
  /** It finds both forms of this name, with and without the mark of a program's word. */
  readonly caller: string | undefined;
  readonly since: number | undefined;
  readonly until: number | undefined;
  /** The key of an event. */
  readonly after: string | undefined;
  readonly reverse: boolean;
}

/**
 * A report has all keys that begin with a text. Without the slash, the report of `customer-1` would
 * show the events of `customer-10`.
 * @throws RequestError `malformed`.
 */
export function logPrefix(text = ""): string {
  if (text === "") return text;
  if (!text.endsWith("/"))
    throw malformed('The prefix of a log must end with a slash, so that "shop-1/" and "shop-10/" stay apart.');
  if (isName(text, PREFIX_CHARS_MAX) && text.split("/").length - 1 <= PREFIX_PARTS_MAX) return text;
  throw malformed(
    `The prefix of a log has at most ${PREFIX_CHARS_MAX} characters and ${PREFIX_PARTS_MAX} slashes, no control characters and no leading space.`,
  );
}

/** @returns the key. @throws RequestError `conflict` if a record from before the log has it. */
export function appendEvent(tx: Transaction, suite: Hash, { prefix, value, caller, timeMs }: NewEvent): string {
  const log = logOf(prefix);
  const number = lastNumber(tx, EVENTS, log) + 1;
  const mark = restoresIn(tx).at(-1)?.mark;
  const key = prefix + `${number}`.padStart(DIGITS, "0") + (mark === undefined ? "" : `-${mark}`);
  if (mark !== undefined && !isName(key, KEY_CHARS_MAX))
    throw malformed(
      `After a restore, the prefix of a log has at most ${PREFIX_CHARS_MAX - MARK_CHARS - 1} characters.`,
    );
  const keyBytes = utf8(key);
  if (tx.has(records.name, keyBytes))
    throw conflict(`The next key of this log is ${key}, but a record has it. Remove that, or use another prefix.`);
  tx.put(records.name, keyBytes, encodedValue(value));

  const all = scopeOf(suite, "", undefined);
  const place = concatBytes(bigEndian(timeMs, TIME_BYTES), bigEndian(lastNumber(tx, INDEX, all) + 1, NUMBER_BYTES));
  const rest = (caller ?? "") + (mark === undefined ? "" : `\0${mark}`);
  tx.put(EVENTS, concatBytes(log, bigEndian(number, NUMBER_BYTES)), concatBytes(place, utf8(rest)));
  const prefixes = Array.from(prefix.matchAll(/\//g), ({ index }) => prefix.slice(0, index + 1));
  const scopes = [all, ...prefixes.map((each) => scopeOf(suite, each, undefined))];
  if (caller !== undefined) scopes.push(...["", ...prefixes].map((each) => scopeOf(suite, each, caller)));
  for (const scope of scopes) tx.put(INDEX, concatBytes(scope, place), keyBytes);
  return key;
}

/**
 * Call this before you write or remove a record in any other way.
 * @throws RequestError `forbidden` for an event, and for a new record that would look like one. It
 * is no `conflict`, because a loop of compare-and-set would repeat that for ever.
 */
export function assertChangeable(state: Reader, key: string): void {
  const [, prefix, digits = "", mark] = NUMBERED.exec(key) ?? [];
  if (prefix === undefined || lastNumber(state, EVENTS, logOf(prefix)) === 0) return;
  if (storedRow(state, key) !== undefined)
    throw new RequestError("forbidden", `The record ${key} was appended, so it never changes. Append a correction.`);
  // A time in seconds has ten digits too, and no log is likely to count that far.
  const isKept = digits.startsWith("0") && (mark === undefined || restoresIn(state).some((each) => each.mark === mark));
  if (isKept && !state.map(records).has(key))
    throw new RequestError("forbidden", `The key ${key} is kept for an appended record. Choose another key.`);
}

/**
 * Reads only the events that it yields.
 * @throws RequestError `not-found` if `after` is no event, `conflict` if an event was changed.
 */
export function* findEvents(state: Reader, suite: Hash, question: EventQuestion): Generator<FoundEvent, void> {
  const { prefix, caller, since = 0, until = 2 ** (8 * TIME_BYTES) - 1, after, reverse } = question;
  const scope = scopeOf(suite, prefix, caller);
  // A time alone comes before each place with that time, and is never a key.
  const range = { gt: bigEndian(since, TIME_BYTES), lt: bigEndian(until, TIME_BYTES) };
  if (after !== undefined) {
    const { place, timeMs } = rowOf(state, after);
    if (reverse ? timeMs < until : timeMs >= since) range[reverse ? "lt" : "gt"] = place;
  }
  const bounds = { gt: concatBytes(scope, range.gt), lt: concatBytes(scope, range.lt), reverse };
  for (const [, keyBytes] of state.entries(INDEX, bounds)) {
    const key = fromUtf8(keyBytes);
    const { caller, timeMs, txId } = rowOf(state, key);
    const value = state.get(records.name, keyBytes);
    // An application's own handler can write any map. Its value must not pass as this caller's.
    if (value === undefined || state.versionOf(records.name, keyBytes)?.seqno !== txId.seqno)
      throw conflict(`The application's own code has changed the event ${key}. Read the history of that record.`);
    yield { key, value, caller, timeMs, txId };
  }
}

/** The oldest comes first. */
export function restoresIn(state: Reader) {
  if (state.size(restores.name) === 0) return [];
  const all = [...state.map(restores).entries()].map(([kept, restore]) => ({ kept, ...restore }));
  return all.sort((a, b) => a.kept - b.kept);
}

/** @throws RequestError `not-found`. */
export function rowOf(state: Reader, key: string) {
  const { id, row, caller } = storedRow(state, key) ?? {};
  const txId = id && state.versionOf(EVENTS, id);
  if (row === undefined || txId === undefined) {
    const why = state.size(restores.name) === 0 ? "" : " A restore may have lost it.";
    throw new RequestError("not-found", `No event has the key that "after" names.${why} Begin the list again.`);
  }
  return { place: row.slice(0, PLACE_BYTES), timeMs: numberOf(row.slice(0, TIME_BYTES)), caller, txId };
}

/** Undefined unless an event has exactly this key. */
function storedRow(state: Reader, key: string) {
  const id = idOf(key);
  const row = id && state.get(EVENTS, id);
  if (row === undefined) return undefined;
  const rest = fromUtf8(row.slice(PLACE_BYTES));
  const [, , , mark] = NUMBERED.exec(key) ?? [];
  const hasMark = rest.at(-MARK_CHARS - 1) === "\0";
  if (mark !== (hasMark ? rest.slice(-MARK_CHARS) : undefined)) return undefined;
  return { id, row, caller: (hasMark ? rest.slice(0, -MARK_CHARS - 1) : rest) || undefined };
}

/** The key in `EVENTS`. Undefined if no event can have this key. */
function idOf(key: string): Uint8Array | undefined {
  const [, prefix, digits] = NUMBERED.exec(key) ?? [];
  if (prefix === undefined || Number(digits) > NUMBER_MAX) return undefined;
  return concatBytes(logOf(prefix), bigEndian(Number(digits), NUMBER_BYTES));
}

/** No prefix has a control character, so the logs `a/` and `a/b/` stay apart. */
function logOf(prefix: string): Uint8Array {
  return utf8(`${prefix}\0`);
}

/** A prefix and a caller together can be longer than a key. */
function scopeOf(suite: Hash, prefix: string, caller: string | undefined): Uint8Array {
  const name = caller === undefined ? null : callerParts(caller).caller;
  return suite.sha256(utf8(JSON.stringify([prefix, name]))).slice(0, SCOPE_BYTES);
}

/** The number at the end of the last key that begins so, or 0. */
function lastNumber(state: Reader, table: string, prefix: Uint8Array): number {
  const [last] = state.entries(table, { prefix, reverse: true, limit: 1 });
  return last === undefined ? 0 : numberOf(last[0].slice(-NUMBER_BYTES));
}

function bigEndian(number: number, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  for (let at = length - 1, rest = number; at >= 0; at--, rest = Math.floor(rest / 256)) bytes[at] = rest % 256;
  return bytes;
}

function numberOf(bytes: Uint8Array): number {
  return bytes.reduce((number, byte) => 256 * number + byte, 0);
}
