/**
 * Makes a page of the keys of a map, now or at a past moment (docs/spec/node.md §5.8).
 *
 * A node has only the present state. A key whose version is not later than the moment had the same
 * value then. For any other key, its trail leads to the value. Keys that were removed since are in
 * no map, so the node scans the later entries for them.
 */
import type { Range, Reader } from "@sealane/kv";
import { contentOf, REMOVED_TABLE } from "@sealane/ledger/append";
import { type CodecForms, codecRecordIn, formatTxId, hex, type TxId } from "@sealane/wire";
import { HISTORY_PAGE_ITEMS_MAX } from "@sealane/wire/api";
import { presentCodecs } from "../../../app/codec-records.js";
import type { Answer } from "../../../base/request.js";
import { around, type Moment } from "../../past/key-history.js";
import { requireTrueOrder } from "../../past/late-stamps.js";
import { PAGE_BYTES_MAX } from "../../past/page.js";
import { bytesIn, momentIn, type Query, rangeIn } from "../../past/parameters.js";
import { type Asking, type Past, requirePassed, textAnswer, trailIn } from "../../past/past.js";
import { needed, type Question, type Search } from "../../past/searches.js";
import { changeIn } from "../../past/trail.js";
import { firstLaterThan, lastEntryOf } from "./map-changes.js";

/** A longer value is cut. Its history has all of it. */
export const VALUE_SHOWN_BYTES_MAX = 4_096;
/** A page looks at this many keys, even if most of them did not exist at its moment. */
export const KEYS_SEEN_MAX = 2 * HISTORY_PAGE_ITEMS_MAX;
/** The store copies each value whole. A page ends after this many bytes of them. */
const COPIED_BYTES_MAX = 16 * 1_048_576;

/** A key that the page may have. Without `item`, its value at the moment is not known yet. */
interface Candidate {
  readonly key: Uint8Array;
  readonly item?: string;
}

/** @throws RequestError `malformed`, `not-found`, `conflict`. */
export function keysQuestion(asking: Asking, map: string, query: Query): Question {
  const { past, parts } = asking;
  const { itemsMax, newestFirst: reverse } = rangeIn(query);
  const prefix = bytesIn(query, "prefix") ?? new Uint8Array(0);
  const after = bytesIn(query, "after");
  const moment = momentIn(query);
  if (moment !== undefined) requirePassed(asking, moment);
  const range = { prefix, reverse, ...(after && { [reverse ? "lt" : "gt"]: after }) };
  const items: string[] = [];
  let last: Uint8Array | undefined;
  const answerUpTo = (key: Uint8Array | undefined): Answer => keysAnswer(items, key);

  function* search(): Search {
    const since = yield* firstSince(past, moment);
    if (since <= lastEntryOf(past, map)) yield* requireTrueOrder(asking, moment);
    const candidates = candidatesIn(range, after);
    // The scan ends at the commit whose keys this takes. So no removal falls between the two.
    candidates.addPresent(parts.log.store.read("committed"), map, since, itemsMax);
    const end = lastRemoval(past, map, since);
    for (let at = since; at <= end; at++)
      candidates.addRemoved((yield* needed(at, end)).writeSet.find(({ name }) => name === map)?.removes ?? []);
    let bytes = 0;
    for (const { key, item: present } of candidates.inOrder()) {
      if (items.length >= itemsMax || bytes >= PAGE_BYTES_MAX) return answerUpTo(last);
      const item = present ?? (yield* pastItem(past, map, key, moment));
      last = key;
      if (item !== undefined) items.push(item);
      bytes += item?.length ?? 0;
    }
    return answerUpTo(candidates.hasMore() ? last : undefined);
  }
  return { what: "the history of this map", begin: search, partial: () => last && answerUpTo(last) };
}

export function keysAnswer(items: readonly string[], next: Uint8Array | undefined): Answer {
  return textAnswer(`{"entries":[${items.join(",")}],"next":${next ? JSON.stringify(contentOf(next)) : null}}`);
}

/** A value from before the last change of the map's codecs is listed without any. */
export function presentItems(state: Reader, map: string): (key: Uint8Array, value: Uint8Array, txId: TxId) => string {
  const { codecs, since } = presentCodecs(state, map) ?? {};
  return (key, value, txId) => itemOf(key, value, txId, since && txId.seqno >= since.seqno ? codecs : undefined);
}

function* firstSince(past: Past, moment: Moment | undefined): Search<number> {
  if (moment === undefined) return Number.POSITIVE_INFINITY;
  return "time" in moment ? yield* firstLaterThan(past, moment.time) : moment.txId.seqno + 1;
}

/** No entry from `since` on removes a key of the map after this one. */
function lastRemoval(past: Past, map: string, since: number): number {
  const { state } = past;
  const last = lastEntryOf(past, map);
  const { unlinked } = trailIn(past, { map, key: new Uint8Array(0) });
  return since > unlinked ? Math.min(last, state.changedAt(REMOVED_TABLE)) : last;
}

function* pastItem(past: Past, map: string, key: Uint8Array, moment: Moment | undefined): Search<string | undefined> {
  const { change } = yield* around(trailIn(past, { map, key }), moment, false);
  const value = change && changeIn(change, { map, key })?.value;
  return change && value && itemOf(key, value, change, codecRecordIn(change.writeSet, map));
}

function itemOf(key: Uint8Array, value: Uint8Array, txId: TxId, codecs: CodecForms | undefined): string {
  let end = Math.min(value.length, VALUE_SHOWN_BYTES_MAX);
  // Text stays text if the cut is not before a continuation byte of UTF-8.
  while (end > VALUE_SHOWN_BYTES_MAX - 3 && (value[end] ?? 0) >> 6 === 0b10) end -= 1;
  return JSON.stringify({
    key: contentOf(key),
    value: contentOf(value.subarray(0, end)),
    txId: formatTxId(txId),
    bytes: value.length,
    ...(end < value.length && { isCut: true }),
    codecs,
  });
}

/** The first keys of a range. It knows them in hex, which sorts as the bytes do. */
function candidatesIn(range: Range<Uint8Array> & { readonly prefix: Uint8Array }, afterKey: Uint8Array | undefined) {
  const prefix = hex(range.prefix);
  const after = afterKey && hex(afterKey);
  const found = new Map<string, Candidate>();
  /** The first key that is left to a later page. Invariant: all that were found come before it. */
  let horizon: string | undefined;

  /** @param since - The first seqno after the moment. */
  function addPresent(state: Reader, map: string, since: number, itemsMax: number): void {
    const presentItem = presentItems(state, map);
    let items = 0;
    let itemBytes = 0;
    let copiedBytes = 0;
    for (const [key, value] of state.entries(map, range)) {
      const isFull = items >= itemsMax || itemBytes >= PAGE_BYTES_MAX;
      if (isFull || found.size >= KEYS_SEEN_MAX || copiedBytes >= COPIED_BYTES_MAX) {
        horizon = hex(key);
        return;
      }
      const txId = state.versionOf(map, key);
      const item = txId !== undefined && txId.seqno < since ? presentItem(key, value, txId) : undefined;
      found.set(hex(key), item === undefined ? { key } : { key, item });
      if (item !== undefined) items += 1;
      itemBytes += item?.length ?? 0;
      copiedBytes += value.length;
    }
  }

  function addRemoved(keys: readonly Uint8Array[]): void {
    for (const key of keys) {
      const id = hex(key);
      const isAfter = after === undefined || isBefore(after, id);
      const isNear = horizon === undefined || isBefore(id, horizon);
      // The copy lets go of the entry.
      if (isAfter && isNear && id.startsWith(prefix)) found.set(id, { key: new Uint8Array(key) });
      if (found.size < 2 * KEYS_SEEN_MAX) continue;
      const later = ids().slice(KEYS_SEEN_MAX);
      horizon = later[0];
      for (const each of later) found.delete(each);
    }
  }

  function inOrder(): readonly Candidate[] {
    return ids().flatMap((id) => found.get(id) ?? []);
  }

  function ids(): string[] {
    return [...found.keys()].sort((a, b) => (isBefore(a, b) ? -1 : 1));
  }

  function isBefore(a: string, b: string): boolean {
    return range.reverse === true ? a > b : a < b;
  }

  return { addPresent, addRemoved, inOrder, hasMore: () => horizon !== undefined };
}
