/**
 * Compares the clock of this machine with those of the other nodes. Every answer over HTTPS says
 * what time its sender has, so this needs no messages of its own. The median decides, so one wrong
 * clock among three misleads nobody.
 */
import { CLOCKS_DIFFER_MS_MAX } from "../core/state/time-of-day.js";

/**
 * How often to compare. Clocks drift slowly, and a clock that somebody sets is compared at once.
 */
const EVERY_MS = 60_000;
/** A node that seems wrong looks sooner. The other clock may be set, or a third node may return. */
const WRONG_EVERY_MS = 5_000;
/** After a start, the other nodes may need a moment. */
const RETRY_MS = 1_000;
/** If a service works and still nobody answers, the nodes cannot reach each other's API. */
const TRIES_MAX = 10;

export interface ClockWatchParts {
  /** The addresses of the other nodes. */
  readonly others: () => readonly string[];
  /** Whether this node knows a primary. Without one, it is no surprise that nobody answers. */
  readonly knowsPrimary: () => boolean;
  /** @returns how many ms the clock of that node is ahead of ours; undefined without an answer. */
  readonly ask: (address: string) => Promise<number | undefined>;
  /** @param aheadMs - How far our clock is ahead of the median. 0 if nobody could be asked. */
  readonly onCompared: (aheadMs: number) => void;
}

export class ClockWatch {
  readonly #parts: ClockWatchParts;
  #timer: NodeJS.Timeout | undefined;
  /** The number of comparisons. A newer one replaces one that still runs. */
  #begun = 0;
  /** The last result since the clock was set. */
  #aheadMs: number | undefined;

  constructor(parts: ClockWatchParts) {
    this.#parts = parts;
  }

  /** Forgets earlier results. Compares now, and from then on regularly. */
  compare(): Promise<void> {
    this.#aheadMs = undefined;
    return this.#compare(TRIES_MAX);
  }

  async #compare(triesLeft: number): Promise<void> {
    clearTimeout(this.#timer);
    const number = ++this.#begun;
    const { others, knowsPrimary, ask, onCompared } = this.#parts;
    const addresses = others();
    const answers = addresses.length === 0 ? [] : await Promise.all(addresses.map(ask));
    if (number !== this.#begun) return;
    const differences = answers.filter((each) => each !== undefined);
    const isSilent = addresses.length > 0 && differences.length === 0;
    const left = knowsPrimary() ? triesLeft - 1 : TRIES_MAX;
    if (isSilent && this.#aheadMs === undefined && left > 0) {
      this.#compareAfter(RETRY_MS, left);
      return;
    }
    const aheadMs = this.#judge(differences, differences.length < addresses.length);
    this.#aheadMs = aheadMs;
    this.#compareAfter(isWrong(aheadMs) ? WRONG_EVERY_MS : EVERY_MS, TRIES_MAX);
    onCompared(aheadMs);
  }

  /**
   * While nodes are missing, silence changes no result, and a clock that was right stays right
   * unless most of the clocks that were heard differ from it.
   */
  #judge(differences: readonly number[], areMissing: boolean): number {
    const clocks = [0, ...differences];
    const found = 0 - median(clocks);
    const before = this.#aheadMs;
    if (before === undefined || !areMissing) return found;
    const isTie = 2 * clocks.filter(isWrong).length === clocks.length;
    return differences.length === 0 || (isTie && !isWrong(before)) ? before : found;
  }

  #compareAfter(delayMs: number, triesLeft: number): void {
    this.#timer = setTimeout(() => void this.#compare(triesLeft), delayMs).unref();
  }

  stop(): void {
    this.#begun++;
    clearTimeout(this.#timer);
  }
}

function isWrong(aheadMs: number): boolean {
  return Math.abs(aheadMs) > CLOCKS_DIFFER_MS_MAX;
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return Math.round((low + high) / 2);
}
