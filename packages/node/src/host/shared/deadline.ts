/**
 * Returns a signal that aborts with another one, or after a time. It does not keep the process
 * alive.
 *
 * `AbortSignal.timeout` would do the same in fewer words. But Node.js 20 collects it as garbage if
 * only `AbortSignal.any` uses it, and then the time never ends. The timer here holds its signal.
 */
import { setTimeout } from "node:timers";
export function deadline(signal: AbortSignal, timeoutMs: number): AbortSignal {
  const late = new AbortController();
  setTimeout(() => late.abort(), timeoutMs).unref();
  return AbortSignal.any([signal, late.signal]);
}
