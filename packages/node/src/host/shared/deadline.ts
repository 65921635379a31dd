/**
 * Returns a signal that aborts with another one, or after a time. It does not keep the process
 * alive.
 *
 * `AbortSignal.timeout` would do the same in fewer words. But Node.js 20 collects it as garbage if
 * only `AbortSignal.any` uses it, and then the time never ends. The timer here holds its signal.
 */
import { type Clock, systemClock } from "./clock.js";
export function deadline(signal: AbortSignal, timeoutMs: number, clock: Clock = systemClock): AbortSignal {
  const late = new AbortController();
  clock.after(timeoutMs, () => late.abort());
  return AbortSignal.any([signal, late.signal]);
}
