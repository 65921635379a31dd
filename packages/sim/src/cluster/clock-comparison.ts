/**
 * Compares a node's time of day with that of the other nodes, at the same moments as a real host:
 * when the clock was set, and once a minute. The median decides.
 */
import type { NodeClock } from "./node-clock.js";

/** How long the other nodes need to answer. */
const ANSWER_MS = 20;
const EVERY_MS = 60_000;
/** While no other node answers, the node asks again, but not for ever. */
const RETRY_MS = 1_000;
const TRIES_MAX = 10;

export class ClockComparison {
  readonly #timesOfOthers: () => readonly (number | undefined)[];
  #dueMs = Number.POSITIVE_INFINITY;
  #triesLeft = TRIES_MAX;

  /** @param timesOfOthers - Has undefined for each node that does not answer. */
  constructor(timesOfOthers: () => readonly (number | undefined)[]) {
    this.#timesOfOthers = timesOfOthers;
  }

  /** When the next comparison ends, in simulation time. */
  get dueMs(): number {
    return this.#dueMs;
  }

  begin(nowMs: number): void {
    this.#dueMs = nowMs + ANSWER_MS;
    this.#triesLeft = TRIES_MAX;
  }

  /** @returns how far the clock is ahead of the median, if a comparison ends now. */
  take(clock: NodeClock, nowMs: number): number | undefined {
    if (nowMs < this.#dueMs) return undefined;
    const asked = this.#timesOfOthers();
    const times = asked.filter((time) => time !== undefined);
    if (asked.length > 0 && times.length === 0 && --this.#triesLeft > 0) {
      this.#dueMs = nowMs + RETRY_MS;
      return undefined;
    }
    this.begin(nowMs + EVERY_MS);
    const own = clock.timeOfDay(nowMs);
    const sorted = [own, ...times].sort((a, b) => a - b);
    const [low = own, high = own] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
    return Math.round(own - (low + high) / 2);
  }
}
