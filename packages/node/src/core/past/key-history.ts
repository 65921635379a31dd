/**
 * Finds the changes of one key on its trail: those of a page, and those around a moment.
 *
 * A trail leads only backwards, so the way to an old change passes all newer ones. For a key with
 * many changes that is too long for one question. A page then walks a part of the way, which leaves
 * landmarks for the next page, and scans for its own items. So every page gets somewhere, even on a
 * node that remembers nothing.
 */
import type { DecodedEntry } from "@sealane/ledger";
import { type Making, timeOf } from "@sealane/ledger/append";
import type { TxId } from "@sealane/wire";
import type { Landmark } from "./landmarks.js";
import { type Page, scan } from "./page.js";
import { Effort, needed, type Search } from "./searches.js";
import { changeIn, type Trail } from "./trail.js";

/** A page walks at most this many entries to get to its items. */
export const APPROACH_MAX = 2_048;
/** After this many steps towards a moment, a search looks for a change right after that moment. */
const STEPS_BEFORE_PROBE = 128;
const PROBED_ENTRIES_MAX = 1_024;

/** Changes up to and including it count. A time is in ms since 1970. */
export type Moment = { readonly txId: TxId } | { readonly time: number };

export interface Around {
  /** The last change at or before the moment. */
  readonly change: DecodedEntry | undefined;
  /** The first change after it. */
  readonly next: DecodedEntry | undefined;
}

export function* fillFrom(trail: Trail, page: Page): Search<void> {
  // A short range is quicker to scan than to get to.
  const effort = new Effort(Math.min(APPROACH_MAX, 2 * (page.last - page.order.from + 1)));
  yield* page.order.newestFirst ? fillBackwards(trail, page, effort) : fillForwards(trail, page, effort);
}

/** Walks the trail in pieces, each from a landmark down to what the page has. */
function* fillForwards(trail: Trail, page: Page, effort: Effort): Search<void> {
  yield* scan(page, Math.min(trail.unlinked, page.last));
  while (page.isOpen) {
    const lowest = page.at;
    const end = trail.startAtFirst(({ seqno }) => seqno >= lowest);
    const changes: DecodedEntry[] = [];
    while (trail.at >= lowest) {
      if (effort.isSpent) return yield* scan(page);
      const { entry, isChange } = yield* trail.step(lowest);
      effort.count(entry);
      if (isChange && entry.seqno <= page.last) changes.push(entry);
    }
    for (const entry of changes.reverse()) if (page.isOpen) page.take(entry);
    page.skipTo(end + 1);
  }
}

/**
 * For one page of an export: returns the next entry that may change the key. If the way there is
 * too long, that is the given one, so the page scans.
 */
export function skipping(trail: Trail, effort = new Effort(APPROACH_MAX)): (from: number) => Making<number> {
  /** The changes up to the entry `known` that the page has not passed, the newest first. */
  let changes: number[] = [];
  let known = 0;
  return function* (from) {
    changes = changes.filter((seqno) => seqno >= from);
    while (changes.length === 0 && known < trail.committed) {
      const lowest = Math.max(from, known + 1);
      const end = trail.startAtFirst(({ seqno }) => seqno >= lowest);
      const found: number[] = [];
      while (trail.at >= lowest) {
        if (effort.isSpent) return lowest;
        const { entry, isChange } = yield* trail.step(lowest);
        effort.count(entry);
        if (isChange) found.push(entry.seqno);
      }
      [changes, known] = [found, end];
    }
    return changes.at(-1) ?? Math.max(from, known + 1);
  };
}

function* fillBackwards(trail: Trail, page: Page, effort: Effort): Search<void> {
  const { from, to } = page.order;
  trail.startAtFirst(({ seqno }) => seqno >= to);
  if (trail.at > to && to <= trail.unlinked) trail.startAt(to);
  while (page.isOpen && trail.at > to && !effort.isSpent) effort.count((yield* trail.step(from)).entry);
  // If the way is too long, any change of the key leads onto the trail.
  while (page.isOpen && trail.at > page.at) {
    const entry = yield* needed(page.at, from);
    if (entry.seqno <= trail.unlinked || changeIn(entry, trail.key) !== undefined) trail.startAt(entry.seqno);
    else page.take(entry);
  }
  for (page.skipTo(trail.at); page.isOpen; page.skipTo(trail.at)) page.take((yield* trail.step(from)).entry);
}

/**
 * @param moment - Undefined means now. A time must not be before the first stamp.
 * @param needsNext - Otherwise `next` may be missing.
 */
export function* around(trail: Trail, moment: Moment | undefined, needsNext: boolean): Search<Around> {
  const isLate = ({ seqno, time }: Landmark): boolean =>
    moment !== undefined && ("time" in moment ? (time ?? 0) > moment.time : seqno > moment.txId.seqno);
  trail.startAtFirst(isLate);
  const last = moment !== undefined && "txId" in moment ? moment.txId.seqno : trail.committed;
  if (!needsNext && last < trail.at && last <= trail.unlinked) trail.startAt(last);
  let next: DecodedEntry | undefined;
  for (let late = 0; trail.at > 0;) {
    const { entry, isChange } = yield* trail.step();
    if (!isChange) continue;
    if (!isLate({ seqno: entry.seqno, time: timeOf(entry.writeSet) })) return { change: entry, next };
    next = entry;
    if (++late !== STEPS_BEFORE_PROBE || moment === undefined) continue;
    const from = "time" in moment ? yield* firstAfter(moment.time, trail.unlinked + 1, trail.at) : last + 1;
    const found = yield* firstChange(trail, from);
    if (found !== undefined && isLate(found)) trail.startAt(found.seqno);
  }
  return { change: undefined, next };
}

/** Scans a little. A key that changes often has a change anywhere. */
function* firstChange(trail: Trail, from: number): Search<Landmark | undefined> {
  const effort = new Effort(PROBED_ENTRIES_MAX);
  for (let at = from; at <= trail.at && !effort.isSpent; at++) {
    const entry = yield { type: "entry", at, towards: trail.at };
    if (entry === undefined) break;
    if (changeIn(entry, trail.key) !== undefined) return { seqno: at, time: timeOf(entry.writeSet) };
    effort.count(entry);
  }
  return undefined;
}

/**
 * Finds the first entry after a time by binary search, or else `last`. An archived entry counts as
 * earlier. A signature has no time, so it counts as the next entry that has one.
 */
export function* firstAfter(time: number, first: number, last: number): Search<number> {
  let low = first;
  let high = last;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    let at = middle;
    let entry = yield { type: "entry", at };
    while (entry?.isSignature === true && at + 1 < high) entry = yield { type: "entry", at: ++at };
    if (entry !== undefined && (entry.isSignature || (timeOf(entry.writeSet) ?? 0) > time)) high = middle;
    else low = at + 1;
  }
  return low;
}
