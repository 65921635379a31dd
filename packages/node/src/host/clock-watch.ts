/**
 * Compares the clock of this machine with those of the other nodes. Every answer over HTTPS says
 * what time its sender has, so this needs no messages of its own.
 */
import { clearTimeout, setTimeout } from "node:timers";
import { ClockComparisons } from "../core/state/clock-comparisons.js";
import type { MajorityTime } from "../core/state/ledger-clock.js";

export interface ClockWatchParts {
  /** The URLs of the other nodes. */
  readonly others: () => readonly string[];
  /** Whether this node knows a primary. Without one, it is no surprise that nobody answers. */
  readonly knowsPrimary: () => boolean;
  /** @returns how many ms the clock of that node is ahead of ours; undefined without an answer. */
  readonly ask: (url: string) => Promise<number | undefined>;
  /** @param aheadMs - How far our clock is ahead of the median. 0 if nobody could be asked. */
  readonly onCompared: (aheadMs: number, majority: MajorityTime) => void;
}

export function clockWatch({ others, knowsPrimary, ask, onCompared }: ClockWatchParts) {
  let timer: NodeJS.Timeout | undefined;
  /** The number of comparisons. A newer one replaces one that still runs. */
  let begun = 0;

  /** Compares now, and from then on regularly. Without an argument, it forgets earlier results. */
  async function compare(comparisons = new ClockComparisons()): Promise<void> {
    clearTimeout(timer);
    const number = ++begun;
    const urls = others();
    const answers = urls.length === 0 ? [] : await Promise.all(urls.map(ask));
    if (number !== begun) return;
    const { aheadMs, majority, againInMs } = comparisons.handleAnswers(answers, knowsPrimary());
    timer = setTimeout(() => void compare(comparisons), againInMs).unref();
    if (aheadMs !== undefined) onCompared(aheadMs, majority);
  }

  function stop(): void {
    begun++;
    clearTimeout(timer);
  }

  return { compare, stop };
}
