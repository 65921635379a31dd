/**
 * Compares the clock of this machine with those of the other nodes. Every answer over HTTPS says
 * what time its sender has, so this needs no messages of its own.
 */
import { ClockComparisons } from "../core/state/clock-comparisons.js";

export interface ClockWatchParts {
  /** The URLs of the other nodes. */
  readonly others: () => readonly string[];
  /** Whether this node knows a primary. Without one, it is no surprise that nobody answers. */
  readonly knowsPrimary: () => boolean;
  /** @returns how many ms the clock of that node is ahead of ours; undefined without an answer. */
  readonly ask: (url: string) => Promise<number | undefined>;
  /** @param aheadMs - How far our clock is ahead of the median. 0 if nobody could be asked. */
  readonly onCompared: (aheadMs: number) => void;
}

export class ClockWatch {
  readonly #parts: ClockWatchParts;
  #timer: NodeJS.Timeout | undefined;
  /** The number of comparisons. A newer one replaces one that still runs. */
  #begun = 0;

  constructor(parts: ClockWatchParts) {
    this.#parts = parts;
  }

  /** Forgets earlier results. Compares now, and from then on regularly. */
  compare(): Promise<void> {
    return this.#compare(new ClockComparisons());
  }

  async #compare(comparisons: ClockComparisons): Promise<void> {
    clearTimeout(this.#timer);
    const number = ++this.#begun;
    const { others, knowsPrimary, ask, onCompared } = this.#parts;
    const urls = others();
    const answers = urls.length === 0 ? [] : await Promise.all(urls.map(ask));
    if (number !== this.#begun) return;
    const { aheadMs, againInMs } = comparisons.handleAnswers(answers, knowsPrimary());
    this.#timer = setTimeout(() => void this.#compare(comparisons), againInMs).unref();
    if (aheadMs !== undefined) onCompared(aheadMs);
  }

  stop(): void {
    this.#begun++;
    clearTimeout(this.#timer);
  }
}
