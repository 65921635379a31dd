/** Puts a limit on a wait that cannot be ended, such as one for a disk. */
import { clearTimeout, setTimeout } from "node:timers";

/** A longer delay would make Node.js fire a timer at once. */
export const TIMER_MS_MAX = 2 ** 31 - 1;

/**
 * The timer also keeps the process alive, which nothing else of an embedded ledger does.
 * @param late - Makes the error. `work` then continues, and its failure is dropped.
 */
export async function inTime<T>(work: Promise<T>, timeoutMs: number, late: () => Error): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const limit = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(late()), Math.min(timeoutMs, TIMER_MS_MAX));
  });
  try {
    return await Promise.race([work, limit]);
  } finally {
    clearTimeout(timer);
  }
}
