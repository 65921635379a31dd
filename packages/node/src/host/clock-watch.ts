/**
 * Compares the clock of this machine with those of the other nodes. Every answer over HTTPS says
 * what time its sender has, so this needs no messages of its own.
 */
import { ClockComparisons } from "../core/state/clock-comparisons.js";
import type { MajorityTime } from "../core/state/ledger-clock.js";
import { type Clock, systemClock } from "./shared/clock.js";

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

export function clockWatch({ others, knowsPrimary, ask, onCompared }: ClockWatchParts, clock: Clock = systemClock) {
  let cancel = (): void => {};
  /** The number of comparisons. A newer one replaces one that still runs. */
  let begun = 0;

  /** Compares now, and from then on regularly. Without an argument, it forgets earlier results. */
  async function compare(comparisons = new ClockComparisons()): Promise<void> {
    cancel();
    const number = ++begun;
    const urls = others();
    const answers = urls.length === 0 ? [] : await Promise.all(urls.map(ask));
    if (number !== begun) return;
    const { aheadMs, majority, againInMs } = comparisons.handleAnswers(answers, knowsPrimary());
    cancel = clock.after(againInMs, () => void compare(comparisons));
    if (aheadMs !== undefined) onCompared(aheadMs, majority);
  }

  function stop(): void {
    begun++;
    cancel();
  }

  return { compare, stop };
}
