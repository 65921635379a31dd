/**
 * Decides what a set of time stamps covers (docs/spec/proofs.md §10).
 *
 * An owner who wants to drop the last changes opens an old copy. That copy can use the true time
 * stamps of its own entries, and it can record and stamp a statement today. But it has no time
 * stamp from the time in between. So its end is stamped late, or its time stamps have a pause.
 */
import type { Span, TimedEntry } from "./span.js";

export interface Point {
  /** It covers the entries below this seqno. */
  readonly size: number;
  /** Those entries existed by then. */
  readonly timeMs: number;
  readonly accuracyMs?: number | undefined;
  /** The stamped history had further entries, which this ledger lacks. */
  readonly isFork: boolean;
}

export interface Pause {
  readonly fromMs: number;
  readonly toMs: number;
}

/** What time stamps say about the claim that no change is missing. */
export type DatedEnd =
  /**
   * - `write`: the file is the proof of one write, and only that write is dated.
   * - `unrecorded`: no entry backs the claim, so no time stamp can cover it.
   * - `unstamped`: that entry has no time stamp.
   */
  | { readonly type: "write" | "unrecorded" | "unstamped" }
  | {
      readonly type: "stamped";
      /** The delay of the end or that of the statement, whichever is longer. */
      readonly delayMs: number;
      /** The longest time without a time stamp, from the first one on. */
      readonly pause: Pause;
      /** The part of the file's time before its first time stamp. */
      readonly before: Pause | undefined;
    };

export class Timeline<P extends Point> {
  readonly #byTime: readonly P[];
  /** Each of these covers more than all earlier ones. */
  readonly #growing: P[] = [];

  constructor(points: readonly P[]) {
    this.#byTime = [...points].sort((a, b) => a.timeMs - b.timeMs);
    for (const point of this.#byTime) if (point.size > (this.#growing.at(-1)?.size ?? 0)) this.#growing.push(point);
  }

  /** The earliest time stamp that covers an entry. */
  firstOver(seqno: number): P | undefined {
    let [low, high] = [0, this.#growing.length];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.#growing[middle]?.size ?? 0) > seqno) high = middle;
      else low = middle + 1;
    }
    return this.#growing[low];
  }

  /**
   * The earliest time stamp that shows the ledger as it was after the end of a span.
   * @param last - The seqno of the last change that the file shows, or 0.
   */
  closing({ end, next, after, statement }: Span, last: number): P | undefined {
    if ("seqno" in end) return this.firstOver(end.seqno);
    const later = (after ?? next ?? statement)?.seqno ?? Number.POSITIVE_INFINITY;
    // `timeMs` is the latest time at which it can have been made. Here the earliest one counts.
    return this.#byTime.find(
      ({ size, timeMs, accuracyMs = 0, isFork }) =>
        size > later || (!isFork && size > last && timeMs - 2 * accuracyMs >= end.untilMs),
    );
  }

  /** @param backing - The statement, or the entry whose link shows that nothing is missing. */
  endOf(span: Span, backing: TimedEntry | undefined, last: number): DatedEnd {
    if (span.isWriteAlone) return { type: "write" };
    // Without that entry, the file of an old copy fits all later time stamps of the true ledger.
    if (backing === undefined) return { type: "unrecorded" };
    const [backed, closing] = [this.firstOver(backing.seqno), this.closing(span, last)];
    if (backed === undefined || closing === undefined) return { type: "unstamped" };
    const { sinceMs, end, statement } = span;
    const ofEnd = "untilMs" in end ? closing.timeMs - end.untilMs : 0;
    const delayMs = Math.max(0, ofEnd, statement ? backed.timeMs - statement.time : 0);

    const firstMs = this.#byTime[0]?.timeMs ?? 0;
    let fromMs = Math.max(sinceMs, firstMs);
    let pause = { fromMs, toMs: fromMs };
    for (const { timeMs } of this.between(fromMs, closing)) {
      if (timeMs - fromMs > lengthOf(pause)) pause = { fromMs, toMs: timeMs };
      fromMs = timeMs;
    }
    // A copy whose clock is ahead closes a period early. No time stamp covers the rest of it.
    if ("untilMs" in end && end.untilMs - fromMs > lengthOf(pause)) pause = { fromMs, toMs: end.untilMs };
    const before = firstMs > sinceMs ? { fromMs: sinceMs, toMs: firstMs } : undefined;
    return { type: "stamped", delayMs, pause, before };
  }

  /** A fork does not count here, because the true ledger is a fork of each old copy. */
  between(fromMs: number, closing: P): P[] {
    const own = this.#byTime.filter(({ timeMs, isFork }) => !isFork && fromMs <= timeMs && timeMs < closing.timeMs);
    return [...own, closing];
  }
}

export function lengthOf(pause: Pause | undefined): number {
  return pause === undefined ? 0 : pause.toMs - pause.fromMs;
}
