/** Finds a period of time among the entries of a ledger. */
import type { TxId } from "@sealane/wire";
import { timeOf } from "../entry/stamp.js";
import type { Making } from "./page-maker.js";
import { type FoundRecovery, readRecovery } from "./recoveries.js";

export interface Period {
  /** In ms since 1970. The period ends before `until`. */
  readonly since: number;
  readonly until: number;
  /** What `firstStamp` returns for the committed state. */
  readonly firstStamp: { readonly seqno: number; readonly time: number } | undefined;
}

export function hasOlder({ since, firstStamp }: Period): boolean {
  return firstStamp === undefined || (firstStamp.seqno > 1 && since <= firstStamp.time);
}

/** The recoveries whose lost time overlaps the period. */
export function* spannedBy(recoveries: readonly TxId[], period: Period, committed: TxId): Making<FoundRecovery[]> {
  const { since, until, firstStamp } = period;
  const found: FoundRecovery[] = [];
  for (const txId of recoveries.toReversed()) {
    const recovery = yield* readRecovery(txId);
    const { from = 0, to } = recovery;
    if (firstStamp === undefined || txId.seqno < firstStamp.seqno) {
      if (!hasOlder(period)) break;
    } else if (to === undefined) {
      // Other entries may still show that it lies outside the period.
      const start = yield* firstFrom(since, firstStamp, committed.seqno);
      if (start.isBeforeKnown && start.at > txId.seqno) break;
      if ((yield* firstFrom(until, firstStamp, committed.seqno)).at < txId.seqno) continue;
    } else if (to < since) break;
    if (from < until) found.push(recovery);
  }
  return found.reverse();
}

/**
 * Finds the first entry from `time` on by bisection, or else the one after `last`. An entry that
 * cannot be read counts as earlier, because the oldest ones may be archived.
 */
export function* firstFrom(
  time: number,
  firstStamp: NonNullable<Period["firstStamp"]>,
  last: number,
): Making<{ readonly at: number; readonly isBeforeKnown: boolean }> {
  let low = firstStamp.seqno;
  let high = last + 1;
  let isBeforeKnown = true;
  while (low < high && time > firstStamp.time) {
    const middle = Math.floor((low + high) / 2);
    let at = middle;
    let entry = yield { type: "entry", at };
    while (entry?.isSignature === true && at + 1 < high) entry = yield { type: "entry", at: ++at };
    if (entry !== undefined && (timeOf(entry.writeSet) ?? time) >= time) high = middle;
    else [low, isBeforeKnown] = [at + 1, entry !== undefined];
  }
  return { at: low, isBeforeKnown };
}
