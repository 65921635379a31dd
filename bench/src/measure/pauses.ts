/**
 * Finds the longest time between two turns of the event loop. If processes share a few processors,
 * most of that time can be a wait for a processor. So this also measures how long the thread ran.
 */
import { readFileSync } from "node:fs";

/** Both results can be too long by this much. */
const EVERY_MS = 2;
const NS_PER_MS = 1e6;

export interface Pauses {
  readonly longestPauseMs: number;
  /** The most processor time of the main thread within one pause. */
  readonly longestWorkMs: number;
}

/**
 * This costs processor time, so do not use it while you measure that.
 * @returns a function that ends the measurement.
 */
export function watchPauses(): () => Pauses {
  let [longestPauseMs, longestWorkMs] = [0, 0];
  let before = times();
  const timer = setInterval(() => {
    const now = times();
    longestPauseMs = Math.max(longestPauseMs, now.clockMs - before.clockMs);
    longestWorkMs = Math.max(longestWorkMs, now.workMs - before.workMs);
    before = now;
  }, EVERY_MS).unref();
  return () => {
    clearInterval(timer);
    return { longestPauseMs, longestWorkMs };
  };
}

function times(): { readonly clockMs: number; readonly workMs: number } {
  // Linux, Documentation/scheduler/sched-stats.rst: the first field is the time on a processor.
  const workNs = Number.parseInt(readFileSync("/proc/thread-self/schedstat", "utf8"), 10);
  return { clockMs: performance.now(), workMs: workNs / NS_PER_MS };
}
