/**
 * The timer of a replica (docs/spec/consensus.md §9.2). It tells a primary when to send a
 * heartbeat, and other nodes when to start an election.
 */

export class ElectionTimer {
  readonly #timeoutMs: number;
  readonly #random: (max: number) => number;
  /** The time at which the timer showed zero. `restart` can set it in the past. */
  #zeroMs: number;

  constructor(timeoutMs: number, random: (max: number) => number, nowMs: number) {
    this.#timeoutMs = timeoutMs;
    this.#random = random;
    this.#zeroMs = nowMs;
  }

  /**
   * Starts the timer at a random value up to half the timeout. So it runs out after at least half
   * the timeout, and at most all of it.
   */
  restart(nowMs: number): void {
    this.#zeroMs = nowMs - this.#random(Math.floor(this.#timeoutMs / 2));
  }

  zero(nowMs: number): void {
    this.#zeroMs = nowMs;
  }

  /** Extends the timeout by a time that should not count. */
  postpone(byMs: number): void {
    this.#zeroMs += byMs;
  }

  elapsedMs(nowMs: number): number {
    return nowMs - this.#zeroMs;
  }

  /** The time at which `elapsedMs` reaches `durationMs`. */
  reachesMs(durationMs: number): number {
    return this.#zeroMs + durationMs;
  }
}
