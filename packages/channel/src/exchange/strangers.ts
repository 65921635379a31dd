/**
 * Limits how many signatures unknown senders can make a channel check. Each remote address has a
 * small allowance, and all addresses share a larger one. So one address cannot use up what the peer
 * needs when it connects from an unexpected address.
 */
import { RateLimiter } from "./rate-limiter.js";

/** Checks per second for one address. A genuine node needs one per attempt, every 2 s. */
const PER_SECOND = 2;
/** Checks at once for one address. A node that keeps restarting needs one after each restart. */
const BURST = 4;
/**
 * At most this many addresses are remembered. A forgotten address gets its whole allowance back,
 * but the shared allowance still limits it.
 */
const ADDRESSES_MAX = 64;

interface Allowance {
  readonly perSecond: number;
  readonly burst: number;
}

export class Strangers {
  readonly #all: RateLimiter;
  // Invariant: in order of use, the least recent first; at most ADDRESSES_MAX.
  readonly #each = new Map<string, RateLimiter>();
  readonly #perAddress: Allowance;

  /** Sets the allowance that all addresses share, and that of each one. */
  constructor(perSecond: number, burst: number, perAddress: Allowance = { perSecond: PER_SECOND, burst: BURST }) {
    this.#perAddress = perAddress;
    this.#all = new RateLimiter(perSecond, burst);
  }

  /**
   * Takes one signature check.
   * @returns False if this address has none left, or all addresses together have none left.
   */
  take(address: string, nowMs: number): boolean {
    // The shared allowance comes first, so that an address spends nothing on a refused check.
    if (!this.#all.hasToken(nowMs)) return false;
    const limiter = this.#each.get(address) ?? new RateLimiter(this.#perAddress.perSecond, this.#perAddress.burst);
    this.#each.delete(address);
    this.#each.set(address, limiter);
    const [oldest] = this.#each.keys();
    if (this.#each.size > ADDRESSES_MAX && oldest !== undefined) this.#each.delete(oldest);
    return limiter.take(nowMs) && this.#all.take(nowMs);
  }

  /** Returns a check, because the sender has proven that it is no stranger. */
  giveBack(address: string): void {
    this.#all.giveBack();
    this.#each.get(address)?.giveBack();
  }
}
