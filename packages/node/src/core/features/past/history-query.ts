/**
 * The questions that clients can ask about the past: the entry of one transaction, the entries of a
 * range, and the changes of one key. Answers show all public maps. They show a private map only if
 * the application lets every client read it.
 */
import type { DecodedEntry } from "@sealane/ledger";
import { base64, equalBytes, formatTxId, hex, type Seqno, seqno, type TxId, type WriteSet } from "@sealane/wire";
import { HISTORY_PAGE_ITEMS_MAX, SHOWN_ENTRY_BYTES_MAX, type TxStatus } from "@sealane/wire/api";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { answerText } from "../../../base/request.js";
import { callerOfEntry } from "../../../base/tables.js";
import type { Page, SeqnoRange } from "./history-scan.js";

/** The number of items on a page, unless the request asks for another. */
const PAGE_ITEMS_DEFAULT = 100;
/** The longest JSON text of one item. An entry of `SHOWN_ENTRY_BYTES_MAX` fits, in base64. */
const ITEM_CHARS_MAX = 6 * 1_048_576;

export interface CommitState {
  readonly commitSeqno: Seqno;
  status(txId: TxId): TxStatus;
}

export interface HistoryQuery {
  readonly newestFirst: boolean;
  readonly itemsMax: number;
  /** The entry from which the client watches. Undefined when it asks for one page. */
  readonly watchedFrom?: Seqno;
  /** Names the question in messages to the client. */
  readonly what: string;
  /**
   * The entries to go through; undefined while they are not committed.
   * @throws RequestError `not-found` when they never will be.
   */
  range(log: CommitState): SeqnoRange | undefined;
  /**
   * The JSON text for an entry; undefined when the answer leaves it out.
   * @throws RequestError `too-large`.
   */
  item(entry: DecodedEntry): string | undefined;
  /** The JSON text of the answer. */
  body(page: Page): string;
}

/** @param shown - The private maps that every client may read. */
export function entryQuery(txId: TxId, shown: ReadonlySet<string>): HistoryQuery {
  return {
    newestFirst: false,
    itemsMax: 1,
    what: `transaction ${formatTxId(txId)}`,
    range(log) {
      const status = log.status(txId);
      if (status === "invalid" || txId.seqno === 0)
        throw new RequestError("not-found", `Transaction ${formatTxId(txId)} was rolled back, so it has no entry.`);
      return status === "committed" ? { from: txId.seqno, to: txId.seqno } : undefined;
    },
    item: (entry) => entryText(entry, shown),
    body: ({ items }) => items[0] ?? "null",
  };
}

/**
 * @param query - The request's parameters `from`, `to`, `limit` and `order`.
 * @throws RequestError `malformed`.
 */
export function entriesQuery(query: Readonly<Record<string, string>>, shown: ReadonlySet<string>): HistoryQuery {
  return {
    ...rangeOf(query),
    item: (entry) => entryText(entry, shown),
    body: (page) => pageText("entries", page),
  };
}

/** @param query - The same parameters as for `entriesQuery`. @throws RequestError `malformed`. */
export function changesQuery(history: KeyHistory | MapHistory, query: Readonly<Record<string, string>>): HistoryQuery {
  return "prefix" in history ? mapQuery(history, query) : keyQuery(history, query);
}

function mapQuery({ map, prefix, showKey, show }: MapHistory, query: Readonly<Record<string, string>>): HistoryQuery {
  const isWanted = (key: Uint8Array): boolean => equalBytes(key.subarray(0, prefix.length), prefix);
  return {
    ...rangeOf(query),
    item(entry) {
      const found = entry.writeSet.find(({ name }) => name === map);
      const writes = found?.writes.filter(([key]) => isWanted(key)) ?? [];
      const removes = found?.removes.filter(isWanted) ?? [];
      if (writes.length + removes.length === 0) return undefined;
      const txId = formatTxId(entry);
      const shown = writes.map(([key, value]) => [showKey(key), show(value) ?? null]);
      return bounded(answerText({ txId, writes: shown, removes: removes.map(showKey), ...callerIn(entry) }), txId);
    },
    body: (page) => pageText("transactions", page),
  };
}

function keyQuery({ map, key, show }: KeyHistory, query: Readonly<Record<string, string>>): HistoryQuery {
  return {
    ...rangeOf(query),
    item(entry) {
      const changes = entry.writeSet.find(({ name }) => name === map);
      const txId = formatTxId(entry);
      const write = changes?.writes.find(([written]) => equalBytes(written, key));
      if (write !== undefined) {
        return bounded(answerText({ txId, value: show(write[1]) ?? null, ...callerIn(entry) }), txId);
      }
      const isRemoved = changes?.removes.some((removed) => equalBytes(removed, key));
      return isRemoved === true ? JSON.stringify({ txId, removed: true, ...callerIn(entry) }) : undefined;
    },
    body: (page) => pageText("changes", page),
  };
}

function callerIn({ writeSet }: DecodedEntry): { readonly caller?: string } {
  const id = writeSet.find(({ name }) => name === callerOfEntry.name)?.writes[0]?.[1];
  return id === undefined ? {} : { caller: callerOfEntry.value.decode(id) };
}

function rangeOf(query: Readonly<Record<string, string>>): Omit<HistoryQuery, "item" | "body"> {
  const from = numberIn(query, "from", Number.MAX_SAFE_INTEGER) ?? 1;
  const to = numberIn(query, "to", Number.MAX_SAFE_INTEGER);
  const itemsMax = numberIn(query, "limit", HISTORY_PAGE_ITEMS_MAX) ?? PAGE_ITEMS_DEFAULT;
  const newestFirst = isDescending(query.order);
  if (isWatch(query.watch)) {
    if (to !== undefined || newestFirst)
      throw malformed('A watch never ends, and is ascending. Leave out the parameters "to" and "order".');
    return {
      newestFirst,
      itemsMax,
      watchedFrom: seqno(from),
      what: `entry ${from}`,
      range: ({ commitSeqno }) =>
        from <= commitSeqno ? { from: seqno(from), to: seqno(Number.MAX_SAFE_INTEGER) } : undefined,
    };
  }
  if (to !== undefined && from > to)
    throw malformed(`The parameter "from" (${from}) must not be greater than "to" (${to}).`);
  return {
    newestFirst,
    itemsMax,
    what: to === undefined ? `entry ${from}` : `entries ${from} to ${to}`,
    range({ commitSeqno }) {
      // Without `to`, the range ends at the last committed entry. With `to`, the request waits
      // until the first entry of the page is committed.
      if (to === undefined) return { from: seqno(from), to: commitSeqno };
      return (newestFirst ? to : from) <= commitSeqno ? { from: seqno(from), to: seqno(to) } : undefined;
    },
  };
}

/** Reads a whole number from 1 to `max`. */
function numberIn(query: Readonly<Record<string, string>>, name: string, max: number): number | undefined {
  const text = query[name];
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^[1-9][0-9]{0,15}$/.test(text) && value <= max) return value;
  throw malformed(`The parameter "${name}" must be a whole number from 1 to ${max}.`);
}

function isDescending(order = "ascending"): boolean {
  if (order === "descending") return true;
  if (order === "ascending") return false;
  throw malformed('The parameter "order" must be "ascending" or "descending".');
}

function isWatch(watch = "false"): boolean {
  if (watch === "true") return true;
  if (watch === "false") return false;
  throw malformed('The parameter "watch" must be "true" or "false".');
}

function pageText(name: string, { items, from, to, next }: Page): string {
  return `{"${name}":[${items.join(",")}],"from":${from},"to":${to},"next":${next ?? "null"}}`;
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
