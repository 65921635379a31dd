/**
 * Makes one page of the values that the keys of a map had at a time (docs/spec/proofs.md §5.7). It
 * scans the entries up to that time in order, and shows the writes that no other one has replaced
 * by then. It skips entries once a survey has found those that it needs. Any node can make the next
 * page.
 */
import type { KeyCodec } from "@sealane/verify";
import { STATE_FORMAT_3 } from "@sealane/verify/internal";
import { STATE_FORMAT, stateDigestBytes } from "@sealane/verify/parts";
import { fromHex, hex, type TxId } from "@sealane/wire";
import { firstStamp, lastChangeOf, lastTime, type StampedState, trailHead } from "../entry/add-stamp.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { type Change, readStamp, type Stamped } from "../entry/stamp.js";
import { assert } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { openCursor, sealCursor } from "./cursor.js";
import type { LaterLinks } from "./later-links.js";
import { type Knowledge, notesOf } from "./notes.js";
import { type Making, notHeld, PageMaker, type Prover } from "./page-maker.js";
import { hasPrefix, PageRoom } from "./page-room.js";
import { firstFrom, spannedBy } from "./period.js";
import { type Draft, endOf, seqnosOf } from "./recoveries.js";
import { StateSurvey, type SurveyQuestion } from "./state-survey.js";

const ID_BYTES = 8;
/** A page scans a gap of up to this many entries. That is faster than reading signatures for it. */
const SCANNED_GAP_MAX = 64;

export interface StateQuestion {
  readonly map: string;
  readonly prefix: Uint8Array;
  /** In ms since 1970. Changes at this very time count. It must not be among older entries. */
  readonly at: number;
  /** What the previous page has in `next`. */
  readonly cursor: string | undefined;
  /**
   * The committed maps, which may move on while the page is made. They must have a stamp after
   * `at`. Otherwise a later write could replace a value that an earlier page has shown.
   */
  readonly state: StampedState;
  /**
   * Lists the keys of `state`. Without it, the pages read every entry up to `at`. With it, the
   * maker also asks for entry 0 between two parts of a long list. Answer that with undefined.
   */
  readonly listMap?: SurveyQuestion["listMap"];
  /** The codecs of the map's keys at that time. With them, the last page has the next version. */
  readonly keyCodecs?: readonly KeyCodec[] | undefined;
  /** The first transaction of each recovery, ascending. */
  readonly recoveries: readonly TxId[];
  /** With it, the pages have version 3. */
  readonly knowledge?: Knowledge | undefined;
  /** Returns what earlier pages of the state with this id have left, or else new links. */
  linksFor(id: string): LaterLinks;
}

/** What a cursor carries. */
interface Progress {
  /** The next entry to look at, and the first of its changes that no earlier page has. */
  at: number;
  index: number;
  readonly covered: number;
  /** The first entry after the time. */
  readonly end: number;
  /** It makes the cursors of two empty pages differ. */
  readonly pages: number;
  keys: number;
  older: number;
  digest: Uint8Array;
  readonly id: string;
}

/**
 * @returns JSON for `StateCheck`, or the draft of the last page.
 * @throws {LedgerError} `not-found` if an entry cannot be read.
 * @throws {RangeError} for an invalid cursor.
 */
export function* makeStatePage(prover: Prover, question: StateQuestion): Making<string | Draft> {
  const { map, prefix, at, cursor, state, keyCodecs, knowledge } = question;
  // Each earlier recovery may have lost the last value of some key.
  const period = { since: 0, until: at + 1, firstStamp: firstStamp(state) };
  assert(period.firstStamp !== undefined && (lastTime(state) ?? 0) > at, "the ledger has a stamp after the time");
  const name = JSON.stringify([STATE_FORMAT, map, hex(prefix), at]);
  const progress =
    cursor === undefined
      ? yield* begin(prover, period.until, period.firstStamp)
      : progressIn(yield* openCursor(prover, name, cursor));
  if (Math.max(progress.end, progress.covered) > prover.committed.seqno) notHeld(progress.end); // this node is behind
  const page = new PageMaker(prover, progress.covered);
  const isLast = yield* fill(prover, page, question, progress);
  const own = { format: knowledge === undefined ? STATE_FORMAT : STATE_FORMAT_3, map, prefix, at, cursor };
  const { index, end, pages, keys, older, digest, id } = progress;
  if (!isLast) {
    const parts = [progress.at, index, page.covered, end, pages + 1, keys, older, hex(digest), id] as const;
    return page.write({ ...own, next: yield* sealCursor(prover, name, parts) });
  }
  const found = yield* spannedBy(question.recoveries, period, prover.committed);
  return {
    claim: { type: "state", map, prefix, keyCodecs, until: at + 1, keys, older, digest, recoveries: seqnosOf(found) },
    *finish(statement) {
      const notes = yield* notesOf(page, { ...period, knowledge }, statement.seqno - 1);
      return page.write({ ...own, keyCodecs, ...notes, ...(yield* endOf(prover, page, found, statement)) });
    },
  };
}

function* begin(prover: Prover, until: number, first: Parameters<typeof firstFrom>[1]): Making<Progress> {
  const { at: end, isBeforeKnown } = yield* firstFrom(until, first, prover.committed.seqno);
  if (!isBeforeKnown) notHeld(end - 1);
  const id = hex(prover.suite.randomBytes(ID_BYTES));
  return { at: 1, index: 0, covered: 0, end, pages: 0, keys: 0, older: 0, digest: new Uint8Array(DIGEST_BYTES), id };
}

function progressIn(parts: readonly string[]): Progress {
  const [at = 0, index = 0, covered = 0, end = 0, pages = 0, keys = 0, older = 0] = parts.map(Number);
  const [digest = "", id = ""] = parts.slice(-2);
  return { at, index, covered, end, pages, keys, older, digest: fromHex(digest), id };
}

/** Moves `progress` on. @returns Whether the state has ended. */
function* fill(prover: Prover, page: PageMaker, question: StateQuestion, progress: Progress): Making<boolean> {
  const { suite, committed } = prover;
  const { map, prefix, state, listMap, knowledge } = question;
  const links = question.linksFor(progress.id);
  links.survey ??=
    listMap && new StateSurvey({ map, prefix, state, listMap, end: progress.end, committed: committed.seqno });
  const { survey } = links;
  const room = new PageRoom();
  const last = Math.min(progress.end - 1, lastChangeOf(state, map));
  for (; progress.at <= last; progress.at += 1, progress.index = 0) {
    const needed = survey?.nextFrom(progress.at) ?? progress.at;
    if (needed > last) break;
    if (needed - progress.at > SCANNED_GAP_MAX) {
      room.countGap(needed - progress.at);
      progress.at = needed;
    }
    if (room.isFull) return false;
    const entry = (yield { type: "entry", at: progress.at, ahead: true }) ?? notHeld(progress.at);
    page.handleEntry(entry);
    const stamped = entry.writeSet.some(({ name }) => name === map) ? readStamp(entry) : undefined;
    const changes = changesOf(entry, stamped, map);
    // The entry counts after the scan for its links, so that a large one cannot hold that up.
    const live = yield* liveIn(changes, question, progress, links, room);
    if (live === undefined) return false;
    room.countScanned(entry);
    if (survey !== undefined && live.length === 0) yield* survey.handleWaste(entry, room);
    if (stamped === undefined) progress.older += live.length;
    if (stamped === undefined || live.length === 0) continue;

    const shown: number[] = [];
    for (const index of live) {
      const change = changes[index];
      if (change === undefined || (shown.length > 0 && !room.hasBytes)) break;
      room.countChange(change, shown.length > 0 && shown.at(-1) !== index - 1 ? index - (shown.at(-1) ?? 0) : 0);
      progress.digest = suite.sha256(stateDigestBytes(progress.digest, entry.seqno, change.key));
      shown.push(index);
    }
    progress.keys += shown.length;
    room.countTransaction(stamped);
    yield* page.add(entry, stamped, { map, shown, content: true, wasEvent: knowledge?.wasEvent });
    progress.index = live[shown.length] ?? 0;
    if (progress.index > 0) return false;
  }
  return true;
}

/** An older entry has no links, and no page shows it. */
function changesOf({ writeSet }: DecodedEntry, stamped: Stamped | undefined, map: string): readonly Change[] {
  if (stamped !== undefined) return stamped.maps.find(({ name }) => name === map)?.changes ?? [];
  return writeSet.find(({ name }) => name === map)?.writes.map(([key, value]) => ({ key, value, previous: 0 })) ?? [];
}

/**
 * @returns The indices of the changes that were the values of their keys at the time. Undefined if
 * the page is full before that is known.
 */
function* liveIn(
  changes: readonly Change[],
  { map, prefix, state }: StateQuestion,
  { at, index: first, end }: Progress,
  links: LaterLinks,
  room: PageRoom,
): Making<number[] | undefined> {
  const live: number[] = [];
  /** These keys may have changed after the time, but not after the entry `head`. */
  const doubtful: { readonly index: number; readonly key: Uint8Array; readonly head: number }[] = [];
  const lastChange = lastChangeOf(state, map);
  for (const [index, { key, value }] of changes.entries()) {
    if (index < first || value === undefined || !hasPrefix(key, prefix)) continue;
    const version = state.versionOf(map, key)?.seqno;
    const head = version ?? Math.min(trailHead(state, map, key), lastChange);
    if (version === at) live.push(index);
    else if (head >= end) doubtful.push({ index, key, head });
  }
  if (doubtful.length === 0) return live;
  links.aimAt(at, end);
  for (const { index, key, head } of doubtful) {
    while (links.linkOf(key) === undefined) {
      const next = links.survey?.nextFrom(links.next) ?? links.next;
      if (next > head) break;
      if (room.isFull) return undefined;
      const later = (yield { type: "entry", at: next, ahead: true }) ?? notHeld(next);
      room.countScanned(later);
      links.add(later, map, (each) => hasPrefix(each, prefix));
      if (links.survey !== undefined) yield* links.survey.handleWaste(later, room);
    }
    if (links.linkOf(key) === at) live.push(index);
  }
  return live.sort((a, b) => a - b);
}
