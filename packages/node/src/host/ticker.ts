/** Makes sure that the core gets a tick when it wants one. */
import { clearTimeout, setImmediate, setTimeout } from "node:timers";
import { nowMs } from "./shared/clock.js";

/** Node.js fires a timer at once if its delay is too long. The core never needs more than this. */
const TIMER_MS_MAX = 60_000;

/** @param isBackground - The process may end while it waits. */
export function ticker(tick: () => void, isBackground: boolean) {
  let timer: NodeJS.Timeout | undefined;
  /** When the timer fires; `Infinity` if it is not set. */
  let firesMs = Number.POSITIVE_INFINITY;
  let dueMs = Number.POSITIVE_INFINITY;

  /**
   * Most turns ask for a later tick than the turn before. Then the timer stays as it is, because
   * setting it anew in each turn costs more than one call that comes too early.
   */
  function waitUntil(untilMs: number): void {
    dueMs = untilMs;
    const timerMs = nowMs();
    // A timer would wait for 1 ms at least.
    if (dueMs <= timerMs) setImmediate(tick);
    if (dueMs <= timerMs || firesMs <= dueMs) return;
    clearTimeout(timer);
    const delayMs = Math.min(dueMs - timerMs, TIMER_MS_MAX);
    firesMs = timerMs + delayMs;
    timer = setTimeout(() => {
      firesMs = Number.POSITIVE_INFINITY;
      waitUntil(dueMs);
    }, delayMs);
    if (isBackground) timer.unref();
  }

  return { waitUntil, stop: (): void => clearTimeout(timer) };
}
