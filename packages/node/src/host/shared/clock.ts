import { uptime } from "node:os";
import { performance } from "node:perf_hooks";
import { clearTimeout, setImmediate, setTimeout } from "node:timers";
import { runInNewContext } from "node:vm";

export interface Clock {
  /** See the function `nowMs`. */
  nowMs(): number;
  /** The same clock with fractions of a ms, to measure short work. */
  fineMs(): number;
  timeOfDayMs(): number;
  /**
   * Calls `run` once, after this time.
   * @param holdsProcess - Whether the process stays alive for that. Default false.
   * @returns a function that cancels the call.
   */
  after(delayMs: number, run: () => void, holdsProcess?: boolean): () => void;
  /** Calls `run` after the input that has arrived so far. */
  soon(run: () => void): void;
}

const EARLY_MS = 5;

export const systemClock: Clock = {
  nowMs,
  fineMs: () => performance.now(),
  timeOfDayMs,
  after(delayMs, run, holdsProcess = false) {
    const timer = setTimeout(run, delayMs);
    if (!holdsProcess) timer.unref();
    return () => clearTimeout(timer);
  },
  soon: (run) => void setImmediate(run),
};

/**
 * Calls `run` again and again, and keeps no process alive. All such work with the same interval is
 * due at the same times, so an idle process wakes once for it.
 * @returns a function that ends this.
 */
export function every(clock: Clock, intervalMs: number, run: () => void): () => void {
  const fire = (): void => {
    // A timer may fire a little before its time.
    cancel = clock.after(intervalMs + EARLY_MS - ((clock.nowMs() + EARLY_MS) % intervalMs), fire);
    run();
  };
  let cancel = clock.after(intervalMs, fire);
  return () => cancel();
}

/** @throws the reason of the signal, as soon as it is aborted. */
export function pause(clock: Clock, delayMs: number, signal?: AbortSignal, holdsProcess = true): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = (): void => {
      cancel();
      reject(signal?.reason);
    };
    const end = (): void => {
      signal?.removeEventListener("abort", abort);
      resolve();
    };
    const cancel = clock.after(delayMs, end, holdsProcess);
    signal?.addEventListener("abort", abort, { once: true });
  });
}

/** Lets other work run. */
export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => clock.soon(resolve));
}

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
