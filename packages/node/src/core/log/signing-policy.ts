/**
 * Decides when the primary signs the log. Entries can commit only under a signature.
 *
 * By default a lone write is signed at once, so it commits in one round trip. Under load many
 * writes share a signature, because each signature costs all nodes together milliseconds of CPU
 * time.
 *
 * Most clients write again as soon as they have an answer. If the primary signed right after a
 * commit, it would sign only the few writes that arrived during the round, and the many that are
 * about to arrive would wait for the next round. So it first waits for its crowd. That is as many
 * writes as the last commit answered, plus those that arrived during the round. The primary waits
 * no longer than the last round took, and at most `CROWD_MS_MAX`. A lone writer is its own crowd
 * and never waits.
 *
 * A large crowd gets two signatures. The primary executes one half while the backups store the
 * other, so that neither waits.
 */
import type { Seqno } from "@sealane/wire";
import type { SigningLimits } from "../state/config.js";

/**
 * The longest wait for a crowd, in ms. It is short compared to a slow round, and long enough for a
 * client to receive its answer and write again.
 */
export const CROWD_MS_MAX = 20;

/** Fewer writes take less time than a signature of their own would cost. */
export const HALF_CROWD_MIN = 32;

export class SigningPolicy {
  readonly #limits: SigningLimits;
  #unsigned = 0;
  #unsignedSinceMs = 0;
  #isUrgent = false;
  /** This primary's signatures that have not committed, in order. */
  #pending: { readonly at: Seqno; readonly entries: number }[] = [];
  #signedAtMs = 0;
  /** How many writes the crowd has, and how long the primary waits for them. */
  #crowd = 0;
  #crowdUntilMs = 0;

  constructor(limits: SigningLimits) {
    this.#limits = limits;
  }

  /**
   * @param isReconfiguration - The primary signs such an entry at once. Earlier signatures may now
   * commit only with the new node, and that node hears that it is trusted only after this
   * signature.
   */
  handleEntry(isReconfiguration: boolean, nowMs: number): void {
    if (this.#unsigned === 0) this.#unsignedSinceMs = nowMs;
    this.#unsigned += 1;
    this.#isUrgent ||= isReconfiguration;
  }

  /** @param at - The signature that this primary has appended. */
  handleSignature(at: Seqno, nowMs: number): void {
    this.#pending.push({ at, entries: this.#unsigned });
    this.#signedAtMs = nowMs;
    this.#unsigned = 0;
    this.#isUrgent = false;
  }

  handleCommit(commitSeqno: Seqno, nowMs: number): void {
    if ((this.#pending[0]?.at ?? Number.POSITIVE_INFINITY) > commitSeqno) return;
    this.#crowd = this.#pending.reduce((sum, { entries }) => sum + entries, this.#unsigned);
    this.#pending = this.#pending.filter(({ at }) => at > commitSeqno);
    this.#crowdUntilMs = nowMs + Math.min(nowMs - this.#signedAtMs, CROWD_MS_MAX);
  }

  /** A roll-back ends at a signature, so nothing is unsigned after it, and no client waits. */
  handleRollback(): void {
    this.#unsigned = 0;
    this.#isUrgent = false;
    this.#pending = [];
    this.#crowd = 0;
  }

  isDue(nowMs: number): boolean {
    if (this.#unsigned === 0) return false;
    const { entriesMax, delayMsMax } = this.#limits;
    if (this.#isUrgent || this.#isHalfHere || (!this.#isPending && this.#isCrowdHere(nowMs))) return true;
    return this.#unsigned >= entriesMax || nowMs - this.#unsignedSinceMs >= delayMsMax;
  }

  /** When time alone makes a signature due; `Infinity` when nothing is unsigned. */
  get dueMs(): number {
    if (this.#unsigned === 0) return Number.POSITIVE_INFINITY;
    const latestMs = this.#unsignedSinceMs + this.#limits.delayMsMax;
    return this.#isPending || this.#limits.fixed ? latestMs : Math.min(this.#crowdUntilMs, latestMs);
  }

  get #isPending(): boolean {
    return this.#pending.length > 0;
  }

  get #isHalfHere(): boolean {
    const half = Math.max(HALF_CROWD_MIN, this.#crowd / 2);
    return !this.#limits.fixed && this.#pending.length < 2 && this.#unsigned >= half;
  }

  #isCrowdHere(nowMs: number): boolean {
    return !this.#limits.fixed && (this.#unsigned >= this.#crowd || nowMs >= this.#crowdUntilMs);
  }
}
