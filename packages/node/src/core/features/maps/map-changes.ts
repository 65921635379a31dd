/** Filters the pages of a map's changes by time and caller (docs/spec/node.md §5.8). */
import type { DecodedEntry } from "@sealane/ledger";
import { firstStamp, lastChangeOf, lastTime } from "@sealane/ledger/append";
import { isCaller } from "@sealane/wire/internal";
import type { MapHistory } from "../../../app/endpoint.js";
import { malformed } from "../../../base/errors.js";
import { openPeriodIn } from "../../../base/query-times.js";
import { firstAfter } from "../../past/key-history.js";
import { requireTrueOrder } from "../../past/late-stamps.js";
import { type Page, scan } from "../../past/page.js";
import { isTrue, type Query } from "../../past/parameters.js";
import { type Asking, type Past, requireStamped } from "../../past/past.js";
import { needed, type Question, type Search } from "../../past/searches.js";
import { callerIn, changesText, pageQuery } from "../history/history-query.js";

/** @throws RequestError `malformed`. */
export function filteredChanges(asking: Asking, history: MapHistory, query: Query): Question {
  const { past } = asking;
  if (query.cursor !== undefined)
    throw malformed('The parameter "cursor" belongs to an export, which needs "proof=true".');
  const ofProofs = ["proofVersion", "record", "at"].find((name) => query[name] !== undefined);
  if (ofProofs !== undefined) throw malformed(`The parameter "${ofProofs}" needs "proof=true".`);
  const { since, until } = openPeriodIn(query);
  for (const time of [since, until === undefined ? undefined : until - 1])
    if (time !== undefined) requireStamped(past, time, 'Give "from" and "to" instead of times.');
  const withTime = isTrue(query, "times");
  const isWanted = (entry: DecodedEntry) =>
    query.caller === undefined || isCaller(callerIn(entry).caller, query.caller);

  function* fill(page: Page): Search<void> {
    const { newestFirst } = page.order;
    const first = since === undefined ? 1 : yield* firstLaterThan(past, since - 1);
    const end = until === undefined ? Number.POSITIVE_INFINITY : yield* firstLaterThan(past, until - 1);
    if (until !== undefined && end <= lastEntryOf(past, history.map))
      yield* requireTrueOrder(asking, { time: until - 1 });
    const last = Math.min(end - 1, lastEntryOf(past, history.map));
    page.skipTo(newestFirst ? last : first);
    yield* scan(page, newestFirst ? Math.max(first, page.order.from) : Math.min(last, page.last));
    page.skipTo(newestFirst ? 0 : page.last + 1);
  }
  const item = (entry: DecodedEntry) => (isWanted(entry) ? changesText(entry, history, withTime) : undefined);
  return pageQuery(past, query, "transactions", item, fill);
}

/** No committed entry after this one changes the map. */
export function lastEntryOf({ state, replica }: Past, map: string): number {
  // Nothing remembers a map that was emptied before the first stamp.
  return lastChangeOf(state, map) || (firstStamp(state)?.seqno ?? replica.commitSeqno + 1) - 1;
}

/**
 * Finds the first entry after a time, or else the first one that is not committed.
 * @throws LedgerError `not-found` if the time is among archived entries.
 */
export function* firstLaterThan({ state, replica }: Past, time: number): Search<number> {
  const first = firstStamp(state);
  const end = replica.commitSeqno + 1;
  if (first === undefined || time >= (lastTime(state) ?? 0)) return end;
  if (time < first.time) return first.seqno;
  const found = yield* firstAfter(time, first.seqno, end);
  yield* needed(found - 1); // an archived entry may be later too
  return found;
}
