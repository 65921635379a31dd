/**
 * Gives a node's work in the background the time that its requests leave (docs/spec/node.md §4.6).
 * Each job works in short steps, and asks here how long to rest after one.
 *
 * The rests follow one number, the _pressure_. It doubles when a request has waited too long, and
 * falls slowly while none does. Without requests it is 0. Each job has a longest rest, so it ends
 * in bounded time under any load.
 */

/** A job rests between so many times as long as it has worked: without pressure, and with all. */
const REST_FACTORS = {
  checkpoint: [0, 40],
  snapshot: [0, 30],
  fetch: [0, 9],
  // Nobody waits for it, so it leaves an idle machine idle too.
  scrub: [30, 90],
} as const;

/** A request that waits this much longer than the quickest ones has waited too long. */
const WAIT_MS_MAX = 15;
/** The pressure changes once in this time. */
const WINDOW_MS = 100;
/** The least pressure while requests come. */
const PRESSURE_MIN = 1 / 10;
const RELIEF = 0.9;
/** The quickest write counts for one to two times this long, because lines and clocks change. */
const BASE_MS = 60_000;

export type Job = keyof typeof REST_FACTORS;

export class Housekeeping {
  #pressure = 0;
  #windowEndsMs = 0;
  #hasRequests = false;
  #hasWorked = false;
  #wasSlow = false;
  readonly #base = { endsMs: 0, leastMs: Number.POSITIVE_INFINITY, beforeMs: Number.POSITIVE_INFINITY };

  /** @returns how long the job must rest after this much work. */
  restMs(job: Job, workedMs: number, nowMs: number): number {
    this.#advance(nowMs);
    this.#hasWorked ||= job !== "scrub";
    const [least, most] = REST_FACTORS[job];
    return workedMs * (least + this.#pressure * (most - least));
  }

  /** A request has waited this long for its turn. */
  handleWait(waitedMs: number, nowMs: number): void {
    this.#advance(nowMs);
    this.#hasRequests = true;
    this.#pressure = Math.max(this.#pressure, PRESSURE_MIN);
    if (waitedMs <= WAIT_MS_MAX || this.#wasSlow) return;
    this.#wasSlow = true;
    this.#pressure = Math.min(1, 2 * this.#pressure);
  }

  /**
   * A backup sees no requests, and learns of a commit late. So each node watches how long a write
   * takes from its stamp to this node's disk. The quickest one stands for the line, the disk and
   * the difference of the clocks, and the rest is a wait. LEDBAT (RFC 6817) measures in this way.
   */
  handleStored(sinceStampMs: number, nowMs: number): void {
    const base = this.#base;
    if (nowMs >= base.endsMs) {
      base.beforeMs = base.leastMs;
      base.leastMs = sinceStampMs;
      base.endsMs = nowMs + BASE_MS;
    }
    base.leastMs = Math.min(base.leastMs, sinceStampMs);
    this.handleWait(sinceStampMs - Math.min(base.leastMs, base.beforeMs), nowMs);
  }

  #advance(nowMs: number): void {
    if (nowMs < this.#windowEndsMs) return;
    // Nothing shows yet how much the requests can spare, so the next job begins slowly.
    if (this.#hasRequests && !this.#hasWorked) this.#pressure = Math.min(1, 2 * this.#pressure);
    else if (this.#hasRequests && !this.#wasSlow) this.#pressure = Math.max(PRESSURE_MIN, RELIEF * this.#pressure);
    const idleWindows = Math.floor((nowMs - this.#windowEndsMs) / WINDOW_MS) + (this.#hasRequests ? 0 : 1);
    this.#pressure /= 2 ** idleWindows;
    if (this.#pressure < PRESSURE_MIN) this.#pressure = 0;
    this.#windowEndsMs = nowMs + WINDOW_MS;
    this.#hasRequests = false;
    this.#hasWorked = false;
    this.#wasSlow = false;
  }
}
