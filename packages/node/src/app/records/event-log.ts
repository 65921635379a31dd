/** Numbers appended records, and finds them again (docs/spec/node.md §5.12). */
import type { Reader, Transaction } from "@sealane/kv";
import { concatBytes, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { isName, KEY_CHARS_MAX } from "@sealane/wire/api";
import {
  callerParts,
  EVENT_DIGITS,
  EVENTS_TABLE,
  eventKeyText,
  eventRowId,
  eventRowsOf,
  eventRowValue,
  isKeyOfLog,
  LOG_EVENTS_MAX,
  MARK_CHARS,
  narrowPrefix,
  otherEventText,
  prefixOfLog,
} from "@sealane/wire/internal";
import { conflict, malformed, RequestError } from "../../base/errors.js";
import { emptyParameter } from "../../base/query.js";
import { restores } from "../../base/tables.js";
import { putEvent, type Row } from "./event-rule.js";
import {
  bigEndian,
  type Hash,
  INDEX,
  lastNumber,
  NUMBER_BYTES,
  numberOf,
  restoresIn,
  scopeOf,
  storedRow,
  TIME_BYTES,
} from "./event-tables.js";
import { encodedValue, records } from "./stored.js";

const PREFIX_CHARS_MAX = KEY_CHARS_MAX - EVENT_DIGITS;
/** Each part of a prefix costs each of its events two keys in the index, and one for each tag. */
const PREFIX_PARTS_MAX = 4;

export interface NewEvent {
  /** From `logPrefix`. */
  readonly prefix: string;
  readonly value: unknown;
  readonly tags: readonly string[];
  readonly id: string | undefined;
  /** The caller and the time of the entry. */
  readonly caller: string | undefined;
  readonly timeMs: number;
}

export interface FoundEvent extends Pick<NewEvent, "caller" | "timeMs"> {
  readonly key: string;
  /** Undefined if the record was changed or removed, as release 0.5.0 has allowed. */
  readonly value: Uint8Array | undefined;
  readonly txId: TxId;
}

export interface EventQuestion {
  /** From `logPrefix`. */
  readonly prefix: string;
  /** It finds both forms of this name, with and without the mark of an unverified caller. */
  readonly caller: string | undefined;
  /** With a tag, the events of all callers are found. */
  readonly tag: string | undefined;
  readonly since: number | undefined;
  readonly until: number | undefined;
  /** The key of an event. */
  readonly after: string | undefined;
  readonly reverse: boolean;
}

/**
 * Reads the parameter `log`, or else `prefix`. A report has all keys that begin with a text.
 * Without the slash, the report of `customer-1` would show the events of `customer-10`.
 * @returns the empty text if the request has neither.
 * @throws RequestError `malformed`.
 */
export function logPrefix({ log, prefix }: Readonly<Record<string, string | undefined>>): string {
  if (log !== undefined && prefix !== undefined) throw malformed('Give the parameter "log" or "prefix", but not both.');
  if (log === undefined && prefix === undefined) return "";
  const text = prefix ?? prefixOfLog(log) ?? "";
  if (text === "") throw emptyParameter(log === undefined ? "prefix" : "log");
  if (isLogPrefix(text)) return text;
  if (!text.endsWith("/"))
    throw malformed('The prefix of a log must end with a slash, so that "shop-1/" and "shop-10/" stay apart.');
  throw malformed(
    `The prefix of a log has at most ${PREFIX_CHARS_MAX} characters and ${PREFIX_PARTS_MAX} slashes, no control characters and no leading space.`,
  );
}

export function isLogPrefix(text: string): boolean {
  return text.endsWith("/") && isName(text, PREFIX_CHARS_MAX) && text.split("/").length - 1 <= PREFIX_PARTS_MAX;
}

/** @returns the key. @throws RequestError `conflict` if a record from before the log has it. */
export function appendEvent(tx: Transaction, suite: Hash, event: NewEvent): string {
  const { prefix, value, tags, id, caller, timeMs } = event;
  const mark = restoresIn(tx).at(-1)?.mark;
  const parts = { log: prefix, number: lastNumber(tx, EVENTS_TABLE, eventRowsOf(prefix)) + 1, mark };
  if (prefix !== "" && parts.number > LOG_EVENTS_MAX) throw conflict("This log is full. Continue with another name.");
  const key = eventKeyText(parts);
  if (mark !== undefined && !isName(key, KEY_CHARS_MAX))
    throw malformed(
      `After a restore, the prefix of a log has at most ${PREFIX_CHARS_MAX - MARK_CHARS - 1} characters.`,
    );
  const keyBytes = utf8(key);
  if (tx.has(records.name, keyBytes))
    throw conflict(`The next key of this log is ${key}, but a record has it. Remove that, or use another prefix.`);

  const all = scopeOf(suite, "");
  const place = concatBytes(bigEndian(timeMs, TIME_BYTES), bigEndian(lastNumber(tx, INDEX, all) + 1, NUMBER_BYTES));
  const name = caller === undefined ? undefined : callerParts(caller).caller;
  const levels = ["", ...Array.from(prefix.matchAll(/\//g), ({ index }) => prefix.slice(0, index + 1))];
  const places = levels
    .flatMap((level) => [
      level === "" ? all : scopeOf(suite, level),
      ...(name === undefined ? [] : [scopeOf(suite, level, name)]),
      ...[...new Set(tags)].map((tag) => scopeOf(suite, level, tag, "tag")),
    ])
    .map((scope) => concatBytes(scope, place));
  if (id !== undefined) places.push(scopeOf(suite, prefix, id, "id"));
  putEvent(tx, key, [
    [records.name, keyBytes, encodedValue(value).slice()],
    [EVENTS_TABLE, eventRowId(parts), eventRowValue(parts, place, caller)],
    ...places.map((each): Row => [INDEX, each, keyBytes]),
  ]);
  return key;
}

/**
 * @returns the first event of this very log with this id, if there is one.
 * @throws RequestError `conflict` if the answer of a repeat would lose a part of the new event.
 */
export function repeatedEvent(
  tx: Transaction,
  suite: Hash,
  { prefix, value, tags, id, caller }: Omit<NewEvent, "timeMs">,
): Pick<FoundEvent, "key" | "txId"> | undefined {
  const found = id === undefined ? undefined : tx.get(INDEX, scopeOf(suite, prefix, id, "id"));
  if (found === undefined) return undefined;
  const key = fromUtf8(found);
  const first = rowOf(tx, key);
  const isRepeat =
    tx.holds(records.name, found, encodedValue(value)) &&
    namedIn(caller) === namedIn(first.caller) &&
    tags.every((tag) => tx.has(INDEX, concatBytes(scopeOf(suite, prefix, tag, "tag"), first.place)));
  if (isRepeat) return { key, txId: first.txId };
  throw conflict(`${otherEventText(key)}.`);
}

/** The name in `as`. The user of an API key is no part of an event, and may change for a repeat. */
function namedIn(recorded: string | undefined): string | undefined {
  const parts = recorded === undefined ? undefined : callerParts(recorded);
  return parts?.isProgramsWord ? parts.caller : undefined;
}

/** Whether this very log has an event. @param prefix - From `logPrefix`. */
export function hasEvents(state: Reader, prefix: string): boolean {
  return lastNumber(state, EVENTS_TABLE, eventRowsOf(prefix)) > 0;
}

/** Whether a key has the prefix of this log, but not its narrow one. It would be first or last. */
export function sharesPrefix(state: Reader, prefix: string): boolean {
  return [false, true].some((reverse) => {
    const [[key] = []] = state.entries(records.name, { prefix: utf8(prefix), reverse, limit: 1 });
    return key !== undefined && !fromUtf8(key).startsWith(narrowPrefix(prefix));
  });
}

/**
 * Reads only the events that it yields. With a prefix, those are the events of exactly that log.
 * @throws RequestError `not-found` if `after` is no event.
 */
export function* findEvents(state: Reader, suite: Hash, question: EventQuestion): Generator<FoundEvent, void> {
  const { prefix, caller, tag, since = 0, until = 2 ** (8 * TIME_BYTES) - 1, after, reverse } = question;
  const name = caller === undefined ? null : callerParts(caller).caller;
  const scope = tag === undefined ? scopeOf(suite, prefix, name) : scopeOf(suite, prefix, tag, "tag");
  // A time alone comes before each place with that time, and is never a key.
  const range = { gt: bigEndian(since, TIME_BYTES), lt: bigEndian(until, TIME_BYTES) };
  if (after !== undefined) {
    const { place, timeMs } = rowOf(state, after);
    if (reverse ? timeMs < until : timeMs >= since) range[reverse ? "lt" : "gt"] = place;
  }
  const bounds = { gt: concatBytes(scope, range.gt), lt: concatBytes(scope, range.lt), reverse };
  for (const [, keyBytes] of state.entries(INDEX, bounds)) {
    const key = fromUtf8(keyBytes);
    // The index of `acme/` also has `acme/eu/`, for the reports that ask for both.
    if (prefix !== "" && !isKeyOfLog(key, prefix)) continue;
    const { caller, timeMs, txId } = rowOf(state, key);
    // Another value must not pass as this caller's.
    const isKept = state.versionOf(records.name, keyBytes)?.seqno === txId.seqno;
    yield { key, value: isKept ? state.get(records.name, keyBytes) : undefined, caller, timeMs, txId };
  }
}

/** @throws RequestError `not-found`. */
export function rowOf(state: Reader, key: string) {
  const { id, place, caller } = storedRow(state, key) ?? {};
  const txId = id && state.versionOf(EVENTS_TABLE, id);
  if (place === undefined || txId === undefined) {
    const why = state.size(restores.name) === 0 ? "" : " A restore may have lost it.";
    throw new RequestError("not-found", `No event has the key that "after" names.${why} Begin the list again.`);
  }
  return { place, timeMs: numberOf(place.slice(0, TIME_BYTES)), caller, txId };
}
