/**
 * Finds the entries that a report of one log has to read (docs/spec/node.md §5.12). The index has
 * those with its events. But a report also shows ordinary records with that prefix. So the index
 * notes the stretches of the ledger in which an entry has done more to records than to append.
 *
 *     INDEX    0                             ->   nothing. Each entry that only appends writes it.
 *     INDEX    16 zero bytes | last: u48 BE  ->   first: u48 BE
 *
 * The version of the first row tells the next such entry whether a stretch lies between them. That
 * also holds if a node of release 0.5.0 has written that stretch.
 */
import type { Reader, StateReader, Transaction } from "@sealane/kv";
import { lastChangeOf } from "@sealane/ledger/append";
import { concatBytes, equalBytes, fromUtf8, utf8 } from "@sealane/wire";
import { logCoveredBy } from "@sealane/wire/internal";
import { isLogPrefix } from "./event-log.js";
import {
  bigEndian,
  type Hash,
  INDEX,
  NUMBER_BYTES,
  numberOf,
  SCOPE_BYTES,
  scopeOf,
  TIME_BYTES,
} from "./event-tables.js";
import { records } from "./stored.js";

const LAST_APPEND = Uint8Array.of(0);
const STRETCHES = new Uint8Array(SCOPE_BYTES);
const SEQNO_BYTES = 6;
const NONE = Number.POSITIVE_INFINITY;

/** For a transaction that appends, and changes no other record. */
export function noteAppends(tx: Transaction, before: StateReader): void {
  const { first, last } = openStretch(before);
  if (first <= last) tx.put(INDEX, stretchKey(last), bigEndian(first, SEQNO_BYTES));
  tx.put(INDEX, LAST_APPEND, new Uint8Array(0));
}

/** The prefix of the log that has all events with this prefix, if a log can have it. */
export function logIn(prefix: Uint8Array): string | undefined {
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(prefix);
  const log = logCoveredBy(text);
  return log !== undefined && isLogPrefix(log) && equalBytes(utf8(text), prefix) ? log : undefined;
}

/**
 * @param read - Returns the committed state.
 * @param prefix - From `logIn`.
 * @returns a function that finds the first entry from a given one on that may change a record with
 * this prefix, or else infinity. Its argument must not decrease.
 */
export function entriesOfLog(read: () => StateReader, suite: Hash, prefix: string): (from: number) => number {
  const scope = scopeOf(suite, prefix);
  let next: Found | undefined;
  let hasSought = false;
  return (from) => {
    const state = read();
    if (!hasSought) [next, hasSought] = [seek(state, scope, from), true];
    while (next !== undefined && next.seqno < from) next = firstIn(state, scope, { gt: next.key });
    return Math.max(from, Math.min(next?.seqno ?? NONE, nextStretch(state, from)));
  };
}

/** @returns the key of a log's first event in this entry or a later one. */
export function firstEventFrom(state: Reader, suite: Hash, prefix: string, from: number): string | undefined {
  const scope = scopeOf(suite, prefix);
  let next = seek(state, scope, from);
  while (next !== undefined && next.seqno < from) next = firstIn(state, scope, { gt: next.key });
  const key = next && state.get(INDEX, next.key);
  return key && fromUtf8(key);
}

interface Found {
  readonly key: Uint8Array;
  readonly seqno: number;
}

/** A binary search for the first event from an entry on. Its time and its number both only grow. */
function seek(state: Reader, scope: Uint8Array, from: number): Found | undefined {
  let start = scope;
  for (const bytes of [TIME_BYTES, NUMBER_BYTES]) {
    // The largest value at which the events before that entry have not ended.
    let [low, high] = [0, 2 ** (8 * bytes) - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      const found = firstIn(state, scope, { gte: concatBytes(start, bigEndian(middle, bytes)) });
      if (found !== undefined && found.seqno < from) low = middle;
      else high = middle - 1;
    }
    start = concatBytes(start, bigEndian(low, bytes));
  }
  return firstIn(state, scope, { gte: start });
}

function firstIn(state: Reader, prefix: Uint8Array, from: { gt: Uint8Array } | { gte: Uint8Array }): Found | undefined {
  const [[key] = []] = state.entries(INDEX, { prefix, limit: 1, ...from });
  return key && { key, seqno: state.versionOf(INDEX, key)?.seqno ?? 0 };
}

/** The first entry of the first stretch that has not ended before this one. */
function nextStretch(state: StateReader, from: number): number {
  const [closed] = state.entries(INDEX, { prefix: STRETCHES, gte: stretchKey(from), limit: 1 });
  if (closed !== undefined) return numberOf(closed[1]);
  const { first, last } = openStretch(state);
  return Math.max(first, from) <= last ? first : NONE;
}

function openStretch(state: StateReader): { readonly first: number; readonly last: number } {
  return { first: (state.versionOf(INDEX, LAST_APPEND)?.seqno ?? 0) + 1, last: lastChangeOf(state, records.name) };
}

function stretchKey(last: number): Uint8Array {
  return concatBytes(STRETCHES, bigEndian(last, SEQNO_BYTES));
}
