/**
 * Decides what the clocks of the other nodes say about this one, and when to ask them again. The
 * median says whether this clock is wrong, and a majority which time has come. The host asks and
 * waits.
 */
import { CLOCKS_DIFFER_MS_MAX, type MajorityTime } from "./ledger-clock.js";

/**
 * How often to compare. Clocks drift slowly, and a clock that somebody sets is compared at once.
 */
const EVERY_MS = 60_000;
/** A node that seems wrong looks sooner. The other clock may be set, or a third node may return. */
const WRONG_EVERY_MS = 5_000;
/** After a start, the other nodes may need a moment. They should be heard before an election. */
const RETRY_MS = 250;
/** If a service works and still nobody answers, the nodes cannot reach each other's API. */
const TRIES_MAX = 40;

/** The comparisons of one clock. Make a new one when the node starts, or its clock is set. */
export class ClockComparisons {
  /** The last result. */
  #aheadMs: number | undefined;
  #triesLeft = TRIES_MAX;
  #hasHeardMajority = false;

  /**
   * @param answers - For each other node, how many ms its clock is ahead of this one. Undefined if
   * it has not answered.
   * @param knowsPrimary - Without a primary, it is no surprise that nobody answers.
   * @returns the values for the input `clock-compared`, and when to compare again. Without
   * `aheadMs`, there is no input.
   */
  handleAnswers(
    answers: readonly (number | undefined)[],
    knowsPrimary: boolean,
  ): { readonly aheadMs: number | undefined; readonly majority: MajorityTime; readonly againInMs: number } {
    const differences = answers.filter((each) => each !== undefined);
    const majority = majorityOf(answers);
    const isSilent = answers.length > 0 && differences.length === 0;
    this.#triesLeft = knowsPrimary ? this.#triesLeft - 1 : TRIES_MAX;
    if (isSilent && this.#aheadMs === undefined && this.#triesLeft > 0) {
      return { aheadMs: undefined, majority, againInMs: RETRY_MS };
    }
    const aheadMs = this.#judge(differences, differences.length < answers.length);
    this.#aheadMs = aheadMs;
    if (answers.length === 0) return { aheadMs, majority, againInMs: EVERY_MS };
    this.#hasHeardMajority ||= Number.isFinite(majority.leastMs);
    if (!this.#hasHeardMajority && this.#triesLeft > 0) return { aheadMs, majority, againInMs: RETRY_MS };
    const isSettled = !isWrong(aheadMs) && !isWrong(majority.leastMs);
    return { aheadMs, majority, againInMs: isSettled ? EVERY_MS : WRONG_EVERY_MS };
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
}

/**
 * A majority has a right clock in it, so a time that all of its clocks have reached has come. A
 * mean would not do, because one wrong clock moves it.
 */
function majorityOf(answers: readonly (number | undefined)[]): MajorityTime {
  // A node that knows no others may be a joiner. Only its log says whether it is alone.
  if (answers.length === 0) return { leastMs: Number.NEGATIVE_INFINITY, mostMs: Number.POSITIVE_INFINITY };
  const reached = (missing: number): number => {
    const clocks = [0, ...answers.map((each) => each ?? missing)].sort((a, b) => Number(a < b) - Number(a > b));
    return clocks[clocks.length >> 1] ?? missing;
  };
  return { leastMs: reached(Number.NEGATIVE_INFINITY), mostMs: reached(Number.POSITIVE_INFINITY) };
}

function isWrong(aheadMs: number): boolean {
  return Math.abs(aheadMs) > CLOCKS_DIFFER_MS_MAX;
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const low = sorted[(sorted.length - 1) >> 1] ?? 0;
  const high = sorted[sorted.length >> 1] ?? 0;
  return Math.round((low + high) / 2);
}
