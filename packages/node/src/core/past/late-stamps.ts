/**
 * Refuses a question about a time that the stamps cannot answer (docs/spec/life.md §4).
 *
 * While the ledger's time is ahead, a write gets a later time than the true one. So a change that
 * seems to come after a moment may have happened before it. Only an entry between the two with a
 * time that has passed shows that it has not.
 */
import { firstStamp } from "@sealane/ledger/append";
import { conflict } from "../../base/errors.js";
import { CLOCKS_DIFFER_MS_MAX } from "../state/ledger-clock.js";
import { firstAfter, type Moment } from "./key-history.js";
import type { Asking } from "./past.js";
import type { Search } from "./searches.js";

/**
 * Call it if the subject of a question has a change after the moment.
 * @throws RequestError `conflict` if that change may have happened before the moment.
 */
export function* requireTrueOrder({ past, parts, nowMs }: Asking, moment: Moment | undefined): Search<void> {
  if (moment === undefined || !("time" in moment)) return;
  if (parts.machine.ledgerAheadMs(nowMs) <= CLOCKS_DIFFER_MS_MAX) return;
  const now = parts.machine.agreedTime(nowMs);
  // Anyone who names a time in the future means the ledger's time, as a history shows it.
  if (moment.time > now + CLOCKS_DIFFER_MS_MAX) return;
  const first = firstStamp(past.state)?.seqno ?? 1;
  const end = past.replica.commitSeqno + 1;
  const doubted = yield* firstAfter(now - CLOCKS_DIFFER_MS_MAX, first, end);
  if ((yield* firstAfter(moment.time, first, end)) < doubted) return;
  const what = "The ledger's time is ahead of the clocks, so a change with a later time may belong into the answer.";
  throw conflict(`${what} Ask for the current value, or name a transaction instead of a time.`);
}
