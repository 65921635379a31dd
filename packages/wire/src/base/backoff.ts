/** How long to wait before trying again: exponential back-off with jitter. */

/** The shortest and the longest pause, in milliseconds, with 0 < minMs <= maxMs. */
export interface BackoffRange {
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * Returns the pause after a failed attempt, in milliseconds within `[minMs, maxMs]`. Pauses double
 * from one failure to the next. Half of each pause is fixed, so attempts become rare. The other
 * half is random, so nodes that failed together do not all return together.
 * @param failures - How many attempts failed before this one: 0 after the first failure.
 * @param random - A uniformly random number in [0, 1).
 * @example
 * // The first pause lasts 100 to 200 ms.
 * const pauseMs = backoffMs(failures++, { minMs: 100, maxMs: 5_000 }, Math.random());
 */
export function backoffMs(failures: number, { minMs, maxMs }: BackoffRange, random: number): number {
  const ceilingMs = Math.min(maxMs, minMs * 2 ** (failures + 1));
  const floorMs = Math.max(minMs, ceilingMs / 2);
  return floorMs + random * (ceilingMs - floorMs);
}
