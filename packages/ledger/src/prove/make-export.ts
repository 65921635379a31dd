/**
 * Makes one page of the changes of a map in a period (docs/spec/proofs.md §5.2). A node keeps
 * nothing between two pages, so any node can make the next one. A client that invents a cursor gets
 * a page that follows no other.
 */

import type { KeyCodec } from "@sealane/verify";
import { EXPORT_FORMAT_4 } from "@sealane/verify/internal";
import { EXPORT_FORMAT, EXPORT_FORMAT_2 } from "@sealane/verify/parts";
import { hex, type TxId } from "@sealane/wire";
import { type Change, readStamp, type Stamped, type StampedMap } from "../entry/stamp.js";
import { openCursor, sealCursor } from "./cursor.js";
import { type Knowledge, notesOf } from "./notes.js";
import { indicesFrom, type KeylessProver, type Making, notHeld, PageMaker, type Prover } from "./page-maker.js";
import { hasPrefix, PageRoom } from "./page-room.js";
import { firstFrom, hasOlder, type Period, spannedBy } from "./period.js";
import { type Draft, endOf, seqnosOf } from "./recoveries.js";

/** After so many steps that each skip fewer entries than this, it pays to read ahead. */
const SHORT_STEP = 8;
const CURSOR = /^(\d{1,15})-(\d{1,15})-(\d{1,9})$/;

export interface ExportQuestion extends Period {
  readonly map: string;
  readonly prefix: Uint8Array;
  /** What the previous page has in `next`. */
  readonly cursor: string | undefined;
  /** What `lastChangeOf` returns for the committed state. */
  readonly lastChange: number;
  /** The codecs of the map's keys at that time. With them, the last page has the next version. */
  readonly keyCodecs?: readonly KeyCodec[] | undefined;
  /** The first transaction of each recovery, ascending. Without them, the page has version 1. */
  readonly recoveries?: readonly TxId[] | undefined;
  /** With it, the pages have version 4. That needs `recoveries` too. */
  readonly knowledge?: Knowledge | undefined;
  /** Returns the first entry from this one on that may change a key with the prefix. */
  readonly skip?: ((at: number) => Making<number>) | undefined;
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
  const { cursor, recoveries, keyCodecs } = question;
  const [covered = 0, at = 0, index = 0] =
    CURSOR.exec(cursor ?? "")
      ?.slice(1)
      .map(Number) ?? [];
  if (cursor !== undefined && (at < 1 || covered > (index > 0 ? at + 1 : at)))
    throw new RangeError("the cursor is not from a page of an export");
  const { page, own, end } = yield* filled(prover, question, covered, { at, index });
  if (end !== undefined) return page.write({ ...own, next: `${page.covered}-${end.at}-${end.index}` });
  const found = recoveries && (yield* spannedBy(recoveries, question, prover.committed));
  const notes = yield* lastNotes(page, question, prover.committed.seqno);
  return page.write({ ...own, keyCodecs, ...notes, ...(yield* endOf(prover, page, found)) });
}

/**
 * Like `makeExportPage`, but counts the changes of all pages for a statement.
 * @returns The last page as a draft.
 */
export function* makeRecordedExportPage(
  prover: Prover,
  question: ExportQuestion & { readonly recoveries: readonly TxId[] },
): Making<string | Draft> {
  const { map, prefix, since, until, cursor, recoveries, keyCodecs } = question;
  const name = JSON.stringify([EXPORT_FORMAT_2, map, hex(prefix), since, until]);
  const parts = cursor === undefined ? [] : yield* openCursor(prover, name, cursor);
  const [at = 0, index = 0, covered = 0, earlier = 0] = parts.map(Number);
  const { page, own, end } = yield* filled(prover, question, covered, { at, index });
  const changes = earlier + page.shownChanges;
  if (end !== undefined)
    return page.write({ ...own, next: yield* sealCursor(prover, name, [end.at, end.index, page.covered, changes]) });
  const found = yield* spannedBy(recoveries, question, prover.committed);
  const period = { map, prefix, since, until, hasOlder: hasOlder(question) };
  return {
    claim: { type: "period", ...period, keyCodecs, changes, recoveries: seqnosOf(found) },
    *finish(statement) {
      const notes = yield* lastNotes(page, question, statement.seqno - 1);
      return page.write({ ...own, keyCodecs, ...notes, ...(yield* endOf(prover, page, found, statement)) });
    },
  };
}

/** A whole map needs no `after`, because it shows its own first transaction after the period. */
function lastNotes(page: PageMaker, question: ExportQuestion, last: number): ReturnType<typeof notesOf> {
  return notesOf(page, question, question.prefix.length > 0 ? last : undefined);
}

/** @param given - Where the cursor points, if there is one. */
function* filled(prover: Prover | KeylessProver, question: ExportQuestion, covered: number, given: ExportPosition) {
  const { map, prefix, since, until, cursor, recoveries, knowledge } = question;
  if (Math.max(given.at, covered) > prover.committed.seqno) notHeld(given.at); // this node is behind
  const page = new PageMaker(prover, covered);
  const end = yield* fill(page, question, cursor === undefined ? { at: yield* startOf(question), index: 0 } : given);
  const earlier = recoveries === undefined ? EXPORT_FORMAT : EXPORT_FORMAT_2;
  const format = knowledge === undefined ? earlier : EXPORT_FORMAT_4;
  return { page, end, own: { format, map, prefix, since, until, hasOlder: hasOlder(question) || undefined, cursor } };
}

function* startOf({ since, lastChange, firstStamp }: ExportQuestion): Making<number> {
  if (firstStamp === undefined) return lastChange + 1;
  const { at, isBeforeKnown } = yield* firstFrom(since, firstStamp, lastChange);
  return isBeforeKnown ? at : notHeld(at - 1);
}

/** @returns Where the next page begins; undefined after the last one. */
function* fill(page: PageMaker, question: ExportQuestion, start: ExportPosition): Making<ExportPosition | undefined> {
  const { map, prefix, until, lastChange, skip, knowledge } = question;
  const isWhole = prefix.length === 0;
  const room = new PageRoom();
  for (let at = start.at, shortSteps = 0; at <= lastChange; at++) {
    if (room.isFull) return { at, index: 0 };
    const from = at;
    if (skip !== undefined) at = yield* skip(at);
    if (at > lastChange) break;
    room.countGap(at - from);
    shortSteps = at - from < SHORT_STEP ? shortSteps + 1 : 0;
    const isDense = skip === undefined || shortSteps > SHORT_STEP;
    // The proof needs the next signature, and in a folder that is most often the next entry.
    const entry = (yield { type: "entry", at, ...(isDense ? { ahead: true } : { towards: at + 1 }) }) ?? notHeld(at);
    page.handleEntry(entry);
    room.countScanned(entry);
    const stamped = readStamp(entry);
    const isAfter = stamped !== undefined && stamped.time >= until;
    if (isAfter && !isWhole) return undefined;
    const own = mapIn(stamped, map);
    if (stamped === undefined || own === undefined) continue;
    if (isWhole && page.covered === 0) yield* addBefore(page, own);
    if (isAfter) {
      yield* page.add(entry, stamped, { map, shown: [], content: false });
      return undefined;
    }

    const isWanted = (change: Change | undefined): change is Change =>
      change !== undefined && hasPrefix(change.key, prefix);
    const first = at === start.at && start.index > 0 ? start.index : own.changes.findIndex(isWanted);
    let end = first;
    for (let change = own.changes[end]; isWanted(change) && room.hasBytes; change = own.changes[++end])
      room.countChange(change);
    if (end === first) continue;
    room.countTransaction(stamped);
    yield* page.add(entry, stamped, {
      map,
      shown: indicesFrom(first, end),
      content: true,
      wasEvent: knowledge?.wasEvent,
    });
    if (isWanted(own.changes[end])) return { at, index: end };
  }
  return undefined;
}

/** The time of the map's previous transaction shows that the period has no earlier one. */
function* addBefore(page: PageMaker, { name: map, previous }: StampedMap): Making<void> {
  const entry = previous === 0 ? undefined : yield { type: "entry", at: previous };
  const stamped = entry && readStamp(entry);
  if (entry !== undefined && mapIn(stamped, map) !== undefined)
    yield* page.add(entry, stamped, { map, shown: [], content: false });
}

function mapIn(stamped: Stamped | undefined, map: string): StampedMap | undefined {
  return stamped?.maps.find(({ name }) => name === map);
}
