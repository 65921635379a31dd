/** Makes sure that the core gets a tick when it wants one. */
import type { Clock } from "./shared/clock.js";

/** Node.js fires a timer at once if its delay is too long. The core never needs more than this. */
const TIMER_MS_MAX = 60_000;

/** @param isBackground - The process may end while it waits. */
export function ticker(clock: Clock, tick: () => void, isBackground: boolean) {
  let cancel = (): void => {};
  /** When the timer fires; `Infinity` if it is not set. */
  let firesMs = Number.POSITIVE_INFINITY;
  let dueMs = Number.POSITIVE_INFINITY;

  /**
   * Most turns ask for a later tick than the turn before. Then the timer stays as it is, because
   * setting it anew in each turn costs more than one call that comes too early.
   */
  function waitUntil(untilMs: number): void {
    dueMs = untilMs;
    const timerMs = clock.nowMs();
    // A timer would wait for 1 ms at least.
    if (dueMs <= timerMs) clock.soon(tick);
    if (dueMs <= timerMs || firesMs <= dueMs) return;
    cancel();
    const delayMs = Math.min(dueMs - timerMs, TIMER_MS_MAX);
    firesMs = timerMs + delayMs;
    cancel = clock.after(delayMs, fire, !isBackground);
  }

  function fire(): void {
    firesMs = Number.POSITIVE_INFINITY;
    waitUntil(dueMs);
  }

  return { waitUntil, stop: (): void => cancel() };
}
