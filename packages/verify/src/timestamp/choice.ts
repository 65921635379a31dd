/** Chooses those time stamps of one authority that a file needs (docs/spec/proofs.md §10). */
import type { Span, TimedEntry } from "./span.js";
import { lengthOf, type Point, Timeline } from "./timeline.js";

/** To show that there was no pause, a file gets about this many time stamps across its time. */
const STEPS_OF_PROOF = 16;
const STEPS_OF_REPORT = 1_000;
/** A longer report gets more, so that it shows no pause beyond what readers allow by default. */
const REPORT_STEP_MS_MAX = 86_400_000;
/** A verifier skips a time stamp that is so vague that it may be older than the end. */
const VAGUE_MS = [0, 5_000, 300_000];

export class Choice<P extends Point> {
  readonly #all: readonly P[];
  readonly #timeline: Timeline<P>;
  /** The first time stamp of some changes, and the time of the oldest of them. */
  readonly #firsts = new Map<P, number>();
  #last = 0;

  /** @param all - The earliest comes first. */
  constructor(all: readonly P[]) {
    this.#all = all;
    this.#timeline = new Timeline(all);
  }

  /** Takes the changes of the file, the oldest first. */
  add({ seqno, time }: TimedEntry): void {
    const first = this.#timeline.firstOver(seqno);
    if (first !== undefined && !this.#firsts.has(first)) this.#firsts.set(first, time);
    this.#last = seqno;
  }

  /** @param slackMs - A shorter delay may grow to this, and a pause by this. */
  chosen(span: Span, slackMs: number): Set<P> {
    const chosen = this.#forChanges(slackMs);
    const backing = span.statement ?? span.next;
    const end = this.#timeline.endOf(span, backing, this.#last);
    const closing = this.#timeline.closing(span, this.#last);
    const keep = (point: P | undefined): void => void (point && chosen.add(point));
    if (end.type !== "stamped" || backing === undefined || closing === undefined) {
      // With one time stamp, the verdict on a file without changes says what that file lacks.
      if (this.#last === 0) keep(this.#all.at(-1));
      return chosen;
    }
    keep(closing);
    for (const entry of [backing, span.next, span.after]) keep(entry && this.#timeline.firstOver(entry.seqno));
    for (const vagueMs of VAGUE_MS)
      keep(this.#all.find(({ timeMs, isFork }) => !isFork && timeMs > closing.timeMs + vagueMs));

    const first = this.#all.filter(({ timeMs }) => timeMs <= span.sinceMs).at(-1) ?? this.#all[0] ?? closing;
    keep(first);
    let keptMs = Math.max(span.sinceMs, first.timeMs);
    const wholeMs = closing.timeMs - keptMs;
    const evenMs = span.isOfKey ? wholeMs / STEPS_OF_PROOF : Math.min(wholeMs / STEPS_OF_REPORT, REPORT_STEP_MS_MAX);
    // A verdict names only the longest pause, so any shorter one may grow to its length.
    const stepMs = Math.max(lengthOf(end.pause), evenMs) + slackMs;
    const chain = this.#timeline.between(keptMs, closing);
    for (const [at, point] of chain.entries()) {
      if ((chain[at + 1]?.timeMs ?? 0) - keptMs >= stepMs) keep(point);
      if (chosen.has(point)) keptMs = point.timeMs;
    }
    return chosen;
  }

  #forChanges(slackMs: number): Set<P> {
    const chosen: P[] = [];
    let dueMs = Number.NEGATIVE_INFINITY;
    for (const [point, time] of this.#firsts) {
      // It covers all that the one before does, and it comes in time for the oldest of those.
      if (slackMs > 0 && point.timeMs <= dueMs) chosen.pop();
      else dueMs = time + slackMs;
      chosen.push(point);
    }
    return new Set(chosen);
  }
}
