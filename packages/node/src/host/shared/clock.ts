import { uptime } from "node:os";
import { performance } from "node:perf_hooks";
import { runInNewContext } from "node:vm";

/** Fake timers replace the global one, perhaps before this module loads. */
const SystemDate: DateConstructor = isBuiltIn(Date) ? Date : runInNewContext("Date");

function isBuiltIn(given: DateConstructor): boolean {
  return /^function Date\(\) \{\s*\[native code\]/.test(Function.prototype.toString.call(given));
}

/** The machine's clock, in ms since 1970. */
export function timeOfDayMs(): number {
  return SystemDate.now();
}

/**
 * The clock for timers. It starts with the time of day at the start of the process, and then counts
 * without jumps, even if somebody sets the clock of the machine. `NodeHost` tells the core about
 * such a change.
 */
export function nowMs(): number {
  return Math.floor(performance.timeOrigin + performance.now());
}

/**
 * The timers' clock stands still while the machine is suspended, but the system's uptime does not.
 * Nobody can set either of them.
 * @returns a function that says for how many ms the machine has slept since its last call.
 */
export function sleepMeter(): () => number {
  let beforeMs = uptimeAheadMs();
  return () => {
    const aheadMs = uptimeAheadMs();
    const sleptMs = Math.floor(aheadMs - beforeMs);
    beforeMs = aheadMs;
    // Some systems count their uptime in whole seconds.
    return sleptMs > 1_000 ? sleptMs : 0;
  };
}

function uptimeAheadMs(): number {
  try {
    return uptime() * 1_000 - performance.now();
  } catch {
    return Number.NaN; // A sandbox may refuse. Then a sleep looks like a clock that was set.
  }
}
