/**
 * The questions that clients can ask about the past: the entry of one transaction, the entries of a
 * range, and the changes of one key or map. Answers show all public maps. They show a private map
 * only if the application lets every client read it.
 */

import type { DecodedEntry } from "@sealane/ledger";
import { timeOf } from "@sealane/ledger/append";
import { base64, codecRecordIn, equalBytes, formatTxId, hex, seqno, type TxId, type WriteSet } from "@sealane/wire";
import { migrationCaller, type Position, SHOWN_ENTRY_BYTES_MAX } from "@sealane/wire/api";
import { isKeyOfLog } from "@sealane/wire/internal";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { migrationIn } from "../../../app/migrations.js";
import { RequestError } from "../../../base/errors.js";
import { type Answer, answerText } from "../../../base/request.js";
import { callerOfEntry } from "../../../base/tables.js";
import { around, fillFrom, type Moment } from "../../past/key-history.js";
import { Page, type PageOrder, scan } from "../../past/page.js";
import { isTrue, positionsIn, type Query, rangeIn } from "../../past/parameters.js";
import type { Past } from "../../past/past.js";
import { textAnswer, trailIn } from "../../past/past.js";
import { needed, type Question, type Search } from "../../past/searches.js";
import { changeIn, type Trail } from "../../past/trail.js";
import { singleIn } from "../../state/tables.js";
import { PastForms } from "./past-forms.js";

/** The longest JSON text of one item. An entry of `SHOWN_ENTRY_BYTES_MAX` fits, in base64. */
const ITEM_CHARS_MAX = 6 * 1_048_576;

/** @param shown - The private maps that every client may read. */
export function entryQuery({ replica }: Past, txId: TxId, shown: ReadonlySet<string>): Question {
  function* search(): Search {
    return textAnswer(entryText(yield* needed(txId.seqno), shown));
  }
  return {
    what: `transaction ${formatTxId(txId)}`,
    begin() {
      const status = replica.status(txId);
      if (status === "invalid" || txId.seqno === 0)
        throw new RequestError(
          "not-found",
          `Transaction ${formatTxId(txId)} was rolled back or never existed, so it has no entry.`,
        );
      return status === "committed" ? search() : undefined;
    },
  };
}

/** @throws RequestError `malformed`. */
export function entriesQuery(past: Past, query: Query, shown: ReadonlySet<string>): Question {
  return pageQuery(past, query, "entries", (entry) => entryText(entry, shown), scan);
}

/** @throws RequestError `malformed`. */
export function changesQuery(
  past: Past,
  history: KeyHistory | MapHistory,
  query: Query,
  forms = new PastForms(history),
): Question {
  const withTime = isTrue(query, "times");
  if ("prefix" in history)
    return pageQuery(past, query, "transactions", (entry) => changesText(entry, history, withTime, forms), scan);
  const fill = (page: Page) => fillFrom(trailIn(past, history), page);
  return pageQuery(past, query, "changes", (entry) => changeText(entry, history, withTime, forms), fill);
}

/**
 * Asks for the last change of a key at or before a moment that is committed.
 * @param requireOrder - Runs if the key has a change after the moment.
 */
export function momentQuery(
  past: Past,
  history: KeyHistory,
  moment: Moment,
  forms = new PastForms(history),
  requireOrder?: () => Search<void>,
): Question {
  function* search(trail: Trail): Search {
    const { change, next } = yield* around(trail, moment, "time" in moment);
    if (next !== undefined && requireOrder !== undefined) yield* requireOrder();
    const text = change && changeText(change, history, true, forms);
    return textAnswer(text ? `{"change":${text}}` : answerText({ change: null, before: forms.migrationAfter(moment) }));
  }
  return { what: "the entries of this key", begin: () => search(trailIn(past, history)) };
}

/**
 * @param name - The field that has the items.
 * @param itemOf - Returns the text of a JSON object.
 */
export function pageQuery(
  { replica, positions, lastSeqno = Number.POSITIVE_INFINITY, readAfter }: Past,
  query: Query,
  name: string,
  itemOf: PageOrder["item"],
  fill: (page: Page) => Search<void>,
): Question {
  const { after, seen } = positionsIn(query, readAfter);
  const { from, to, newestFirst, itemsMax, isWatch } = rangeIn(query, (after?.txId.seqno ?? 0) + 1);
  const hasPositions = isTrue(query, "positions") || readAfter !== undefined;
  let begun: Page | undefined;
  const positionText = (at: number): string =>
    hasPositions && at >= 1 && at <= replica.commitSeqno ? `,"position":"${positions.of(at)}"` : "";
  const item: PageOrder["item"] = (entry) => {
    const text = itemOf(entry);
    return text !== undefined && hasPositions ? `${text.slice(0, -1)}${positionText(entry.seqno)}}` : text;
  };
  const answerOf = (items: readonly string[], last: number, next: number | null): Answer => {
    const end = isWatch && next !== null ? next - 1 : last;
    const position = positionText(newestFirst || next === null ? end : next - 1);
    // Nothing tells whether a bare seqno is from before a recovery, but its reader may know.
    const recovered = hasPositions && (after ?? seen) === undefined ? positions.recoveredBefore(from) : undefined;
    const more = recovered === undefined ? position : `${position},"recoveredAfter":"${recovered}"`;
    const answer = textAnswer(`{"${name}":[${items.join(",")}],"from":${from},"to":${end},"next":${next}${more}}`);
    return isWatch && next !== null ? { ...answer, watch: { next: seqno(next), isEmpty: items.length === 0 } } : answer;
  };
  function* search(page: Page, filling: Search<void>): Search {
    yield* filling;
    return answerOf(page.items, page.order.to, page.next);
  }
  const isKept = (position: Position): boolean => position.txId.seqno <= replica.commitSeqno && positions.has(position);
  /** @returns false while this node cannot tell. @throws RequestError `conflict`. */
  function has(position: Position | undefined): boolean {
    if (position === undefined || isKept(position)) return true;
    if (position.txId.seqno <= replica.commitSeqno || position.txId.seqno > lastSeqno)
      throw positions.unknown(position);
    return false;
  }
  return {
    what: to === undefined ? `entry ${from}` : `entries ${from} to ${to}`,
    begin() {
      const { commitSeqno } = replica;
      if (!has(after) || !has(seen)) return undefined;
      if (to === undefined && from > lastSeqno + 1) throw positions.beyond(from, lastSeqno);
      // Without `to`, the range ends at the last committed entry. Otherwise the request waits until
      // the first entry of its page is committed.
      const last = isWatch ? Number.MAX_SAFE_INTEGER : to;
      if (last !== undefined && (newestFirst ? last : from) > commitSeqno) return undefined;
      begun = new Page({ from, to: last ?? commitSeqno, newestFirst, itemsMax, item }, commitSeqno);
      return search(begun, fill(begun));
    },
    partial() {
      if (begun !== undefined) return begun.hasMoved ? answerOf(begun.items, begun.order.to, begun.next) : undefined;
      // An empty page would say that the reader's position is true.
      const isChecked = [after, seen].every((each) => each === undefined || isKept(each));
      return isWatch && isChecked ? answerOf([], from, from) : undefined;
    },
  };
}

export function changesText(
  entry: DecodedEntry,
  history: MapHistory,
  withTime: boolean,
  forms = new PastForms(history),
): string | undefined {
  const { map, prefix, log } = history;
  const isWanted = (key: Uint8Array): boolean =>
    log === undefined ? equalBytes(key.subarray(0, prefix.length), prefix) : isKeyOfLog(key, log);
  const found = entry.writeSet.find(({ name }) => name === map);
  const writes = found?.writes.filter(([key]) => isWanted(key)) ?? [];
  const removes = found?.removes.filter(isWanted) ?? [];
  if (writes.length + removes.length === 0) return undefined;
  return itemText(entry, history, withTime, forms.ofMap(entry, { writes, removes }));
}

function changeText(entry: DecodedEntry, history: KeyHistory, withTime: boolean, forms: PastForms): string | undefined {
  const change = changeIn(entry, history);
  return change && itemText(entry, history, withTime, forms.ofKey(entry, history.key, change.value));
}

function itemText(entry: DecodedEntry, history: KeyHistory | MapHistory, withTime: boolean, shown: object): string {
  const txId = formatTxId(entry);
  const ms = withTime ? timeOf(entry.writeSet) : undefined;
  const time = ms === undefined ? {} : { time: new Date(ms).toISOString() };
  const codecs = history.namesCodecs ? codecRecordIn(entry.writeSet, history.map) : undefined;
  return bounded(
    answerText({ txId, ...time, ...shown, ...(codecs && { codecs }), ...(!history.hidesCallers && callerIn(entry)) }),
    txId,
  );
}

/** Releases up to 0.3.0 gave the entries of a migration no caller. */
export function callerIn({ writeSet }: DecodedEntry): { readonly caller?: string } {
  const caller = singleIn(writeSet, callerOfEntry);
  if (caller !== undefined) return { caller };
  const migration = migrationIn(writeSet);
  return migration === undefined ? {} : { caller: migrationCaller(migration.name) };
}

function entryText(entry: DecodedEntry, shown: ReadonlySet<string>): string {
  const { bytes, signature, claimsDigest, publicMaps, privateMaps = [] } = entry;
  const txId = formatTxId(entry);
  if (bytes.length > SHOWN_ENTRY_BYTES_MAX) throw tooLarge(txId);
  const text = JSON.stringify({
    txId,
    bytes: bytes.length,
    writeSetDigest: hex(entry.writeSetDigest),
    claimsDigest: claimsDigest === undefined ? null : hex(claimsDigest),
    signature: signature === undefined ? null : { node: signature.node, root: hex(signature.root) },
    publicMaps: inBase64(publicMaps),
    privateMaps: inBase64(privateMaps.filter(({ name }) => shown.has(name))),
    privateBytes: entry.privateBytes,
  });
  return bounded(text, txId);
}

function inBase64(maps: WriteSet) {
  return maps.map(({ name, writes, removes }) => ({
    name,
    writes: writes.map(([key, value]) => [base64(key), base64(value)]),
    removes: removes.map(base64),
  }));
}

function bounded(text: string, txId: string): string {
  if (text.length > ITEM_CHARS_MAX) throw tooLarge(txId);
  return text;
}

function tooLarge(txId: string): RequestError {
  const where = "Read it from the ledger directory of a node, and ask here for the entries before and after it";
  return new RequestError("too-large", `Transaction ${txId} is too large for an answer. ${where}.`);
}
