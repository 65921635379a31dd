/**
 * The endpoints under `/events`. They need the entry's time and a hash, which no handler gets. So
 * they are made without `read` and `write`.
 */
import type { Reader, Transaction } from "@sealane/kv";
import { lastTime } from "@sealane/ledger/append";
import { formatTxId, parseTxId, utf8 } from "@sealane/wire";
import { isName, KEY_CHARS_MAX, nameRule } from "@sealane/wire/api";
import {
  callerParts,
  ERASURE_TAG,
  EVENTS_PAGE_MAX,
  isCaller,
  isKeyOfLog,
  logCoveredBy,
  NO_EVENTS,
  nameOfLog,
  narrowPrefix,
  shape,
} from "@sealane/wire/internal";
import { conflict, malformed, RequestError } from "../../base/errors.js";
import { emptyParameter, isDescending, numberIn } from "../../base/query.js";
import { openPeriodIn } from "../../base/query-times.js";
import { type Formats, formatsIn, restores, SINGLE, serviceFormats, takesAnyData } from "../../base/tables.js";
import { acceptWith, type Circumstances, type RoutedRequest } from "../accept.js";
import { everyone, recordedId } from "../callers.js";
import { changes, describe, type HistoryEndpoint, type ReadEndpoint, type WriteEndpoint } from "../endpoint.js";
import { requirePrevious } from "../follows.js";
import { rightsOf } from "../log/roles.js";
import { detailed } from "../reply.js";
import { firstEventFrom } from "./event-entries.js";
import {
  appendEvent,
  type EventQuestion,
  findEvents,
  hasEvents,
  logPrefix,
  repeatedEvent,
  rowOf,
  sharesPrefix,
} from "./event-log.js";
import { restoresIn } from "./event-tables.js";
import { PAGE_BYTES_MAX, records } from "./stored.js";

/** The first formats in which every primary protects appended records. */
const FORMATS_WITH_EVENTS = 4;
/** The first formats in which every primary knows the keys that follow a restore. */
const FORMATS_WITH_MARKS = 5;
const PAGE_EVENTS_DEFAULT = 100;
const TAGS_MAX = 16;

const Name = shape.text(
  2 * KEY_CHARS_MAX,
  (text) => isName(text, KEY_CHARS_MAX),
  `expected ${nameRule(KEY_CHARS_MAX)}`,
);
const Body = shape.object({
  value: shape.json,
  tags: shape.optional(shape.list(Name, TAGS_MAX)),
  id: shape.optional(Name),
});
const NAME = { type: "string", minLength: 1, maxLength: KEY_CHARS_MAX };
const BODY = shape.asSchema(Body, {
  type: "object",
  properties: { value: {}, tags: { type: "array", items: NAME, maxItems: TAGS_MAX }, id: NAME },
  required: ["value"],
  additionalProperties: false,
});

const APPEND = { allow: everyone, body: BODY, numbers: "exact" } as const;
const LIST = { allow: everyone };
const acceptAppend = acceptWith(APPEND, APPEND.body);
const acceptList = acceptWith(LIST, undefined);

export const appendEndpoint: WriteEndpoint = { type: "write", description: describe(APPEND), run: append };
export const eventsEndpoint: ReadEndpoint = { type: "read", description: describe(LIST), run: list };
export const ownEventEndpoint: ReadEndpoint = { type: "read", description: describe(LIST), run: ownEvent };

// `changes` makes this kind of endpoint.
const anyChanges = changes({
  allow: everyone,
  map: records,
  prefix: ({ query }) => query.prefix ?? "",
}) as HistoryEndpoint;

/** With `log`, and for each API key that is limited to logs, it shows only that log's events. */
export const changesEndpoint: HistoryEndpoint = {
  ...anyChanges,
  run(state: Reader, request: RoutedRequest, circumstances: Circumstances) {
    const history = anyChanges.run(state, request, circumstances);
    const { log, prefix, proof } = request.query;
    const isLimited = circumstances.hasGate === true && rightsOf(circumstances.caller?.roles ?? []).logs !== undefined;
    if (log === undefined && !isLimited) return history;
    const own = logPrefix(log === undefined ? { prefix: logCoveredBy(prefix ?? "") ?? "" } : request.query);
    if (proof === "true" && !hasEvents(state, own))
      throw new RequestError("not-found", `This ${NO_EVENTS}. Check its name.`);
    const covered = prefix ?? (sharesPrefix(state, own) ? narrowPrefix(own) : own);
    return { ...history, prefix: utf8(covered), log: own };
  },
};

function append(tx: Transaction, request: RoutedRequest, circumstances: Circumstances): unknown {
  const { value, tags = [], id } = acceptAppend(tx, request, circumstances).body as shape.TypeOf<typeof Body>;
  const { caller, now, ledgerMs = now, suite, newestFormats } = circumstances;
  const prefix = logPrefix(request.query);
  requirePrevious(request, circumstances);
  const event = { prefix, value, tags, id, caller: recordedId(caller) };
  const first = repeatedEvent(tx, suite, event);
  if (first !== undefined) return detailed({ key: first.key, unchanged: true }, { txId: first.txId });
  requireFormats(tx, newestFormats);
  if (!hasEvents(tx, prefix)) {
    requireNoPlainName(prefix);
    if (tags.includes(ERASURE_TAG))
      throw conflict(`This ${NO_EVENTS}, and a notice of erasure counts only for its own log. Name that log.`);
  }
  // `addStamp` gives the entry this time too, so a list and a report of one period agree.
  const timeMs = Math.max(Math.floor(ledgerMs), lastTime(tx) ?? 0);
  return { key: appendEvent(tx, suite, { ...event, timeMs }) };
}

function list(state: Reader, request: RoutedRequest, circumstances: Circumstances): object {
  acceptList(state, request, circumstances);
  const { query } = request;
  const { caller: asked, tag, after } = query;
  for (const name of ["caller", "tag"]) if (query[name] === "") throw emptyParameter(name);
  const most = numberIn(query, "limit", EVENTS_PAGE_MAX) ?? PAGE_EVENTS_DEFAULT;
  const order = { after, reverse: isDescending(query.order) };
  const question = { prefix: logPrefix(query), caller: asked, tag, ...order, ...openPeriodIn(query) };
  const [events, passed]: [object[], object[]] = [[], []];
  const ahead = restoresAhead(state, question);
  /** Notes the restores that the list passes on its way to this entry. */
  const passTo = (seqno: number): void => {
    for (let [next] = ahead; next !== undefined && next.kept < seqno !== order.reverse; [next] = ahead) {
      const { kept, from, to } = next;
      const txId = state.map(restores).versionOf(kept);
      if (txId !== undefined)
        passed.push({ txId: formatTxId(txId), from: iso(from), to: iso(to), index: events.length });
      ahead.shift();
    }
  };
  const { prefix } = question;
  const isUnknownLog = prefix !== "" && !hasEvents(state, prefix);
  if (isUnknownLog) requireNoPlainName(prefix);
  const page = (next: string | null): object => ({
    events,
    next,
    ...(passed.length > 0 && { restores: passed }),
    ...(isUnknownLog && { isUnknownLog }),
    ...(prefix !== "" && sharesPrefix(state, prefix) && { sharesPrefix: true }),
  });
  let [count, bytes, last] = [0, 0, ""];
  for (const { key, value, caller, timeMs, txId } of findEvents(state, circumstances.suite, question)) {
    if (count === most || bytes > PAGE_BYTES_MAX) return page(last);
    [count, bytes, last] = [count + 1, bytes + (value?.length ?? 0) + key.length + (caller?.length ?? 0), key];
    passTo(txId.seqno);
    if (asked !== undefined && !isCaller(caller, asked)) continue;
    const who = caller === undefined ? undefined : callerParts(caller);
    const what = value === undefined ? { isChanged: true } : { value: records.value.decode(value) };
    events.push({ key, ...what, time: iso(timeMs), txId: formatTxId(txId), ...who });
  }
  passTo(order.reverse ? 0 : Number.POSITIVE_INFINITY);
  return page(null);
}

/** The prefix `Müller GmbH/` would begin a second log beside the one with that name. */
function requireNoPlainName(prefix: string): void {
  if (prefix.split("/").length === 2 && nameOfLog(prefix) === undefined)
    throw malformed(
      'No log has this prefix. Give the name of the log with `log(name)`, --log, or the parameter "log".',
    );
}

/** A client whose answer was lost knows only the transaction, and may have no right to read it. */
function ownEvent(state: Reader, request: RoutedRequest, circumstances: Circumstances): object {
  acceptList(state, request, circumstances);
  const asked = parseTxId(request.params.txId ?? "");
  const prefix = logPrefix(request.query);
  const key = firstEventFrom(state, circumstances.suite, prefix, asked.seqno);
  const row = key === undefined || (prefix !== "" && !isKeyOfLog(key, prefix)) ? undefined : rowOf(state, key);
  const isOwn = row !== undefined && senderOf(row.caller) === senderOf(recordedId(circumstances.caller));
  if (isOwn && formatTxId(row.txId) === formatTxId(asked)) return { key };
  throw new RequestError("not-found", `Transaction ${formatTxId(asked)} has appended no event of yours to this log.`);
}

/** The user who has vouched for a name, or else the caller. */
function senderOf(recorded: string | undefined): string | undefined {
  return recorded && (callerParts(recorded).via ?? recorded);
}

/** The restores that may have lost events of the period, in the order of the list. */
function restoresAhead(state: Reader, { since = 0, until = Number.POSITIVE_INFINITY, after, reverse }: EventQuestion) {
  const all = restoresIn(state).filter(({ from, to }) => since <= to && from < until);
  const at = after === undefined || all.length === 0 ? undefined : rowOf(state, after).txId.seqno;
  const ahead = all.filter(({ kept }) => at === undefined || kept < at === reverse);
  return reverse ? ahead.reverse() : ahead;
}

function iso(timeMs: number): string {
  return new Date(timeMs).toISOString();
}

/** A node of release 0.4.0 would let anybody change an event, if it became the primary. */
function requireFormats(tx: Transaction, newest: Formats | undefined): void {
  const formats = formatsIn(tx);
  const needed = tx.size(restores.name) === 0 ? FORMATS_WITH_EVENTS : FORMATS_WITH_MARKS;
  if (formats >= needed) return;
  if (newest === undefined || !takesAnyData(tx))
    throw malformed(
      `This service uses formats ${formats}, which have no appended records${needed === FORMATS_WITH_MARKS ? " after a restore" : ""}. ` +
        `Upgrade all nodes, and send this again when \`sealane status\` shows formats ${needed}.`,
    );
  tx.map(serviceFormats).put(SINGLE, newest);
}
