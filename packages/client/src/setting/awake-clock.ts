/**
 * A clock that stands still while its process does not run. Hosts of short-lived functions freeze a
 * process between requests, even in the middle of a call. That time must not use up a deadline.
 *
 * A process cannot see its own freeze. So the clock takes a pulse while it is in use, and leaves
 * out each long gap between two beats. A blocked event loop counts as a freeze too.
 */
import { performance } from "node:perf_hooks";
import { clearInterval, setInterval } from "node:timers";
import type { Clock } from "../clock.js";
import { realClock } from "../node/real-clock.js";

const PULSE_MS = 100;
/** A gap counts for this long at most. So time passes even in a process that is always late. */
const STEP_MS_MAX = 250;
/** In a gap of this length a node can restart, or a connection can be dropped. */
const FROZEN_MS = 1_000;

export class AwakeClock implements Clock {
  readonly #listeners = new Set<() => void>();
  /** The timers that have neither fired nor been cancelled. */
  readonly #timers = new Set<() => void>();
  #awakeMs = 0;
  #seenMs = performance.now();
  /** In a suspended virtual machine, only the wall clock shows the gap. */
  #seenWallMs = Date.now();
  #pulse: NodeJS.Timeout | undefined;
  #wasRead = false;

  nowMs(): number {
    this.#advance();
    this.#wasRead = true;
    this.#pulse ??= setInterval(() => this.#beat(), PULSE_MS).unref();
    return this.#awakeMs;
  }

  after(ms: number, callback: () => void, isBackground = false): () => void {
    const atMs = this.nowMs() + ms;
    const ring = (): void => {
      const leftMs = atMs - this.nowMs();
      if (leftMs > 0) cancel = realClock.after(leftMs, ring, isBackground);
      else if (this.#timers.delete(ring)) callback();
    };
    let cancel = realClock.after(ms, ring, isBackground);
    this.#timers.add(ring);
    return () => {
      this.#timers.delete(ring);
      cancel();
    };
  }

  /**
   * Calls back after a freeze, and after a long time without any use. That happens inside `nowMs`,
   * so a listener should only take a note.
   * @returns a function that removes the listener.
   */
  onThaw(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #beat(): void {
    this.#advance();
    if (!this.#wasRead && this.#timers.size === 0) {
      clearInterval(this.#pulse);
      this.#pulse = undefined;
    }
    this.#wasRead = false;
  }

  #advance(): void {
    const nowMs = performance.now();
    const wallMs = Date.now();
    const stepMs = nowMs - this.#seenMs;
    const gapMs = Math.max(stepMs, wallMs - this.#seenWallMs);
    this.#seenMs = nowMs;
    this.#seenWallMs = wallMs;
    // Without a pulse no call is under way, so no deadline can suffer.
    this.#awakeMs += this.#pulse === undefined ? stepMs : Math.min(stepMs, STEP_MS_MAX);
    if (gapMs >= FROZEN_MS) for (const listener of this.#listeners) listener();
  }
}
