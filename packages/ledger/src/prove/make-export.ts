/**
 * Makes one page of the changes of a map in a period (docs/spec/proofs.md §5.2). A node keeps
 * nothing between two pages, so any node can make the next one. A client that invents a cursor gets
 * a page that follows no other.
 */

import { EXPORT_FORMAT, EXPORT_FORMAT_2 } from "@sealane/verify/parts";
import { equalBytes, type TxId } from "@sealane/wire";
import { type Change, readStamp, type Stamped, type StampedMap, timeOf } from "../entry/stamp.js";
import { type KeylessProver, type Making, notHeld, PageMaker, type Prover } from "./page-maker.js";
import { endOf, type FoundRecovery, readRecovery } from "./recoveries.js";

/** A page ends once it has about this many bytes of JSON, or has looked at this much. */
const PAGE_BYTES = 1_048_576;
const SCANNED_ENTRIES_MAX = 4_096;
const SCANNED_BYTES_MAX = 4 * 1_048_576;
/** About how much JSON a transaction takes without its changes, and a change without its data. */
const TRANSACTION_BYTES = 500;
const CHANGE_BYTES = 90;
const CURSOR = /^(\d{1,15})-(\d{1,15})-(\d{1,9})$/;

export interface ExportQuestion {
  readonly map: string;
  readonly prefix: Uint8Array;
  /** In ms since 1970. The period ends before `until`. */
  readonly since: number;
  readonly until: number;
  /** What the previous page has in `next`. */
  readonly cursor: string | undefined;
  /** What `lastChangeOf` and `firstStamp` return for the committed state. */
  readonly lastChange: number;
  readonly firstStamp: { readonly seqno: number; readonly time: number } | undefined;
  /** The first transaction of each recovery, ascending. Without them, the page has version 1. */
  readonly recoveries?: readonly TxId[] | undefined;
}

/** The next entry to look at, and the first of its changes that no earlier page has. */
interface ExportPosition {
  readonly at: number;
  readonly index: number;
}

/**
 * @returns JSON for `ExportCheck`.
 * @throws {LedgerError} `not-found` if an entry cannot be read, `too-large`.
 * @throws {RangeError} for an invalid cursor.
 */
export function* makeExportPage(prover: Prover | KeylessProver, question: ExportQuestion): Making<string> {
  const { map, prefix, since, until, cursor, recoveries } = question;
  const [covered = 0, at = 0, index = 0] =
    CURSOR.exec(cursor ?? "")
      ?.slice(1)
      .map(Number) ?? [];
  if (cursor !== undefined && (at < 1 || covered > (index > 0 ? at + 1 : at)))
    throw new RangeError("the cursor is not from a page of an export");
  if (Math.max(at, covered) > prover.committed.seqno) notHeld(at); // this node is behind
  const page = new PageMaker(prover, covered);
  const start = cursor === undefined ? { at: yield* startOf(question), index: 0 } : { at, index };
  const end = yield* fill(page, question, start);
  return page.write({
    format: recoveries === undefined ? EXPORT_FORMAT : EXPORT_FORMAT_2,
    map,
    prefix,
    since,
    until,
    hasOlder: hasOlder(question) || undefined,
    cursor,
    ...(end === undefined
      ? yield* endOf(prover, page, recoveries && (yield* spanned(recoveries, question, prover.committed)))
      : { next: `${page.covered}-${end.at}-${end.index}` }),
  });
}

function hasOlder({ since, firstStamp }: ExportQuestion): boolean {
  return firstStamp === undefined || (firstStamp.seqno > 1 && since <= firstStamp.time);
}

/** The recoveries whose lost time overlaps the period. */
function* spanned(recoveries: readonly TxId[], question: ExportQuestion, committed: TxId): Making<FoundRecovery[]> {
  const { since, until, firstStamp } = question;
  const found: FoundRecovery[] = [];
  for (const txId of recoveries.toReversed()) {
    const recovery = yield* readRecovery(txId);
    const { from = 0, to } = recovery;
    if (firstStamp === undefined || txId.seqno < firstStamp.seqno) {
      if (!hasOlder(question)) break;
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

function* startOf({ since, lastChange, firstStamp }: ExportQuestion): Making<number> {
  if (firstStamp === undefined) return lastChange + 1;
  const { at, isBeforeKnown } = yield* firstFrom(since, firstStamp, lastChange);
  return isBeforeKnown ? at : notHeld(at - 1);
}

/**
 * Finds the first entry from `time` on by bisection, or else the one after `last`. An entry that
 * cannot be read counts as earlier, because the oldest ones may be archived.
 */
function* firstFrom(
  time: number,
  firstStamp: NonNullable<ExportQuestion["firstStamp"]>,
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

/** @returns Where the next page begins; undefined after the last one. */
function* fill(page: PageMaker, question: ExportQuestion, start: ExportPosition): Making<ExportPosition | undefined> {
  const { map, prefix, until, lastChange } = question;
  const isWhole = prefix.length === 0;
  let room = PAGE_BYTES;
  let scannedBytes = 0;
  for (let at = start.at; at <= lastChange; at++) {
    const isFull = room <= 0 || at - start.at >= SCANNED_ENTRIES_MAX || scannedBytes >= SCANNED_BYTES_MAX;
    if (isFull) return { at, index: 0 };
    const entry = (yield { type: "entry", at, ahead: true }) ?? notHeld(at);
    page.handleEntry(entry);
    scannedBytes += entry.bytes.length;
    const stamped = readStamp(entry);
    const isAfter = stamped !== undefined && stamped.time >= until;
    if (isAfter && !isWhole) return undefined;
    const own = mapIn(stamped, map);
    if (own === undefined) continue;
    if (isWhole && page.covered === 0) yield* addBefore(page, own);
    if (isAfter) {
      yield* page.add(entry, stamped, { map, first: 0, end: 0, content: false });
      return undefined;
    }

    const isWanted = (change: Change | undefined): change is Change =>
      change !== undefined && equalBytes(change.key.subarray(0, prefix.length), prefix);
    const first = at === start.at && start.index > 0 ? start.index : own.changes.findIndex(isWanted);
    let end = first;
    for (let change = own.changes[end]; isWanted(change) && room > 0; change = own.changes[++end])
      room -= CHANGE_BYTES + change.key.length + (change.value?.length ?? 0);
    if (end === first) continue;
    room -= TRANSACTION_BYTES + (stamped?.caller?.length ?? 0);
    yield* page.add(entry, stamped, { map, first, end, content: true });
    if (isWanted(own.changes[end])) return { at, index: end };
  }
  return undefined;
}

/** The time of the map's previous transaction shows that the period has no earlier one. */
function* addBefore(page: PageMaker, { name: map, previous }: StampedMap): Making<void> {
  const entry = previous === 0 ? undefined : yield { type: "entry", at: previous };
  const stamped = entry && readStamp(entry);
  if (entry !== undefined && mapIn(stamped, map) !== undefined)
    yield* page.add(entry, stamped, { map, first: 0, end: 0, content: false });
}

function mapIn(stamped: Stamped | undefined, map: string): StampedMap | undefined {
  return stamped?.maps.find(({ name }) => name === map);
}
