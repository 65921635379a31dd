/** The part of `check` that compares events with the ledger: all, or the new ones and a slice. */

import { DEPTH, Notices } from "@sealane/receipt/audit";
import { rangeOf } from "@sealane/verify/internal";
import { isWhole } from "../events/event.js";
import { removalsOf } from "../ledger/indexed.js";
import type { OpenLog } from "../log.js";
import type { Decisions } from "../restoring/undone.js";
import { BEGINNING, type Bookmark, type Position, TIME_MAX } from "./bookmark.js";
import { type Compared, compare, isBack, type Period } from "./compare.js";
import type { Findings } from "./findings.js";
import { RemovedMeanwhile } from "./meanwhile.js";
import { strangersAmong } from "./strangers.js";

type Progress = Omit<Bookmark, "restore" | "lateMs" | "tables">;

export class EventCheck {
  /** These count only the events that this check has read. */
  readonly counts = { events: 0, erased: 0, expired: 0, lost: 0 };
  readonly #open = { openSince: TIME_MAX, openUntil: 0, added: 0 };
  readonly #log: OpenLog;
  readonly #notices: Decisions;
  readonly #findings: Findings;
  readonly #lateMs: number;
  readonly #until: Date;
  readonly #meanwhile: RemovedMeanwhile;
  /** The erasures and expiries of one range of events. */
  #near = { range: -1, removals: new Notices() };

  constructor(log: OpenLog, notices: Decisions, findings: Findings, scope: { lateMs: number; until: Date }) {
    this.#log = log;
    this.#notices = notices;
    this.#findings = findings;
    this.#lateMs = scope.lateMs;
    this.#until = scope.until;
    this.#meanwhile = new RemovedMeanwhile(log);
  }

  async all({ since, until }: Period): Promise<Progress> {
    const { time, number } = await this.#read({ number: 0, time: since.getTime() }, until.getTime());
    const id = await this.#addStrangers(BEGINNING, Number.POSITIVE_INFINITY);
    return { end: { time, number, id }, checkedAt: time, round: BEGINNING, roundEnd: time, ...this.#open };
  }

  /** Reads the new events, those with open findings, and about `sliceEvents` others. */
  async after(last: Bookmark, until: Date, sliceEvents: number): Promise<Progress> {
    const { openSince, openUntil, roundEnd } = last;
    // The periods ascend, and none overlaps another.
    await this.#readIfAny({ number: 0, time: openSince }, Math.min(openUntil, last.round.time));
    const round = await this.#readIfAny(last.round, roundEnd, sliceEvents);
    await this.#readIfAny({ number: 0, time: Math.max(openSince, round.time) }, openUntil);
    const end = await this.#readIfAny(last.end, until.getTime());

    const isAll = last.added > 0;
    const roundId = isAll ? 0 : await this.#addStrangers(last.round, round.number);
    const from = isAll ? BEGINNING : { ...last.end, id: Math.max(last.end.id, roundId) };
    const id = await this.#addStrangers(from, Number.POSITIVE_INFINITY);
    const progress = { end: { ...end, id }, ...this.#open };
    // This round began at `roundEnd`, and each later event has been checked as a new one.
    if (round.time >= roundEnd) return { ...progress, checkedAt: roundEnd, round: BEGINNING, roundEnd: end.time };
    return { ...progress, checkedAt: last.checkedAt, round: isAll ? last.round : { ...round, id: roundId }, roundEnd };
  }

  async #readIfAny(from: Omit<Position, "id">, untilMs: number, most?: number) {
    return from.time < untilMs ? this.#read(from, untilMs, most) : from;
  }

  async #read(from: Omit<Position, "id">, untilMs: number, most = Number.POSITIVE_INFINITY) {
    let { time, number } = from;
    for await (const each of compare(this.#log, { since: new Date(time), until: new Date(untilMs) })) {
      if ("page" in each) continue;
      if (number - from.number >= most && each.time > time) return { time: each.time, number };
      ({ time, number } = each);
      if (this.#notices.lacksRemovals && rangeOf(number) !== this.#near.range)
        this.#near = {
          range: rangeOf(number),
          removals: (await removalsOf(this.#log, [number], this.#until)).removals,
        };
      const known = verdictOn(each, this.#notices, this.#near.removals, this.#lateMs);
      const verdict = known === "removed" ? ((await this.#meanwhile.fateOf(each)) ?? known) : known;
      this.counts.events += 1;
      if (verdict === "erased" || verdict === "expired" || verdict === "lost") this.counts[verdict] += 1;
      else if (verdict !== undefined && this.#findings.add({ problem: verdict, number }, { number })) {
        this.#open.openSince = Math.min(this.#open.openSince, time);
        this.#open.openUntil = time + 1;
      }
    }
    return { time: untilMs, number };
  }

  async #addStrangers(from: Position, last: number): Promise<number> {
    const found = await strangersAmong(this.#log, from, last);
    for (const [first, end] of found.spans)
      for (let index = 0; index <= Math.max(0, end - first); index++) {
        const id = first + index;
        if (this.#findings.add({ problem: "added", number: 0, id }, { number: id })) this.#open.added += 1;
      }
    return found.id;
  }
}

function verdictOn(event: Compared, notices: Notices, removals: Notices, lateMs: number) {
  const { number, time, stored, sealed } = event;
  if (stored !== undefined && sealed === undefined) return "changed";
  if (isBack(event, notices) || isBack(event, removals)) return "unerased";
  if (stored === undefined || !isWhole(stored)) {
    const { absent } = notices.fateOf(number, time, sealed?.layers[DEPTH.head - 1], removals);
    return absent === "missing" ? "removed" : absent;
  }
  // An old event begins with its time. One without a time is not from this log either.
  const at = Date.parse(stored.at ?? /^\{"at" : "([^"]+)"/.exec(stored.oldText ?? "")?.[1] ?? "");
  return time - at <= lateMs ? undefined : "late";
}
