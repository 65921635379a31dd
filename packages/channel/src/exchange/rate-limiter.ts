/** A token bucket. It limits how many signatures a peer can make us check. */

/**
 * Allows `burst` events at once, and `perSecond` in the long run. Refused events do not count, so a
 * flood costs one comparison for each message and does not lower the allowance.
 */
export class RateLimiter {
  readonly #perSecond: number;
  readonly #burstMilli: number;
  // In thousandths of a token, so that whole milliseconds add whole numbers.
  // Invariant: 0 <= tokens <= burst.
  #tokensMilli: number;
  #refilledAtMs: number | undefined;

  /** @param burst - At least 1. */
  constructor(perSecond: number, burst: number) {
    this.#perSecond = perSecond;
    this.#burstMilli = burst * 1000;
    this.#tokensMilli = this.#burstMilli;
  }

  /**
   * Takes one token.
   * @returns False if none is left: refuse the event.
   */
  take(nowMs: number): boolean {
    if (!this.hasToken(nowMs)) return false;
    this.#tokensMilli -= 1000;
    return true;
  }

  /** Returns one token, because its event came from a trusted peer after all. */
  giveBack(): void {
    this.#tokensMilli = Math.min(this.#burstMilli, this.#tokensMilli + 1000);
  }

  /** Whether `take` would succeed now. */
  hasToken(nowMs: number): boolean {
    // A clock that steps back adds nothing.
    const sinceMs = Math.max(0, nowMs - (this.#refilledAtMs ?? nowMs));
    this.#tokensMilli = Math.min(this.#burstMilli, this.#tokensMilli + sinceMs * this.#perSecond);
    this.#refilledAtMs = Math.max(nowMs, this.#refilledAtMs ?? nowMs);
    return this.#tokensMilli >= 1000;
  }
}
