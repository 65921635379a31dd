/**
 * Returns a signal that aborts with another one, or after a time. It does not keep the process
 * alive. Unlike `AbortSignal.timeout`, it follows the given clock.
 */
import { type Clock, systemClock } from "./clock.js";
export function deadline(signal: AbortSignal, timeoutMs: number, clock: Clock = systemClock): AbortSignal {
  const late = new AbortController();
  clock.after(timeoutMs, () => late.abort());
  return AbortSignal.any([signal, late.signal]);
}
