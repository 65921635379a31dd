/**
 * The clocks of a simulated node, in whole ms. Its timers use a clock that faults can move, slow
 * down or stop. Its time of day is a separate clock that can be wrong.
 */

/** The true time of day at simulation time 0. */
const EPOCH_MS = Date.UTC(2026, 0, 1);

/** Makes up for rounding errors, which could turn 5 ms into 4.999999. */
const ROUNDING = 1e-6;

/** The true time of day, in ms since 1970. @param nowMs - The simulation's time. */
export function trueTimeOfDay(nowMs: number): number {
  return EPOCH_MS + nowMs;
}

export class NodeClock {
  /** The node's time of day minus the true one. */
  wrongByMs = 0;
  /** The clock shows `#base + (now - #since) * #rate`. */
  #base = 0;
  #since = 0;
  #rate = 1;
  #sleptMs = 0;

  read(nowMs: number): number {
    return Math.floor(this.#base + (nowMs - this.#since) * this.#rate + ROUNDING);
  }

  timeOfDay(nowMs: number): number {
    return trueTimeOfDay(nowMs) + this.wrongByMs;
  }

  /** The simulation time at which this clock shows `readingMs`; `Infinity` for a stopped clock. */
  timeOf(readingMs: number): number {
    const missing = readingMs - this.#base;
    if (missing <= 0) return this.#since;
    return this.#rate === 0 ? Number.POSITIVE_INFINITY : this.#since + missing / this.#rate;
  }

  /** Time passes for the calendar only, as it does while a machine is suspended. */
  sleep(forMs: number): void {
    this.wrongByMs += forMs;
    this.#sleptMs += forMs;
  }

  /** @returns for how long the machine has slept since the last call. */
  takeSleep(): number {
    const sleptMs = this.#sleptMs;
    this.#sleptMs = 0;
    return sleptMs;
  }

  jump(byMs: number): void {
    this.#base += byMs;
  }

  /** @param rate - 1 is the true speed, 0 stops the clock. */
  setRate(rate: number, nowMs: number): void {
    this.#base += (nowMs - this.#since) * this.#rate;
    this.#since = nowMs;
    this.#rate = rate;
  }
}
