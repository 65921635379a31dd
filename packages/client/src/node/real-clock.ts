/** The clock of a client in Node.js. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import type { Clock } from "../clock.js";

/** The fake timers of a test replace the global functions, and not these. */
export const realClock: Clock = {
  nowMs: () => performance.now(),
  after(ms, callback, isBackground = false) {
    const timer = setTimeout(callback, ms);
    if (isBackground) timer.unref();
    return () => clearTimeout(timer);
  },
};
