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
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { SigningLimits } from "../state/config.js";

/**
 * The longest wait for a crowd, in ms. It is short compared to a slow round, and long enough for a
 * client to receive its answer and write again.
 */
export const CROWD_MS_MAX = 20;

/**
 * An entry with so many changes costs much more than a signature, so it waits for no crowd. The
 * backups then store one batch while the primary runs the next.
 */
const BATCH_CHANGES_MIN = 64;

export class SigningPolicy {
  readonly #limits: SigningLimits;
  #unsigned = 0;
  #unsignedSinceMs = 0;
  #isUrgent = false;
  /** This primary's newest signature; 0 once it is committed. */
  #pendingSignature = seqno(0);
  /** Entries under signatures that have not committed. */
  #signed = 0;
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
   * @param changes - How many keys the entry changes.
   */
  handleEntry(isReconfiguration: boolean, nowMs: number, changes = 1): void {
    if (this.#unsigned === 0) this.#unsignedSinceMs = nowMs;
    this.#unsigned += 1;
    this.#isUrgent ||= isReconfiguration || (changes >= BATCH_CHANGES_MIN && !this.#limits.fixed);
  }

  /** @param at - The signature that this primary has appended. */
  handleSignature(at: Seqno, nowMs: number): void {
    this.#pendingSignature = at;
    this.#signed += this.#unsigned;
    this.#signedAtMs = nowMs;
    this.#unsigned = 0;
    this.#isUrgent = false;
  }

  handleCommit(commitSeqno: Seqno, nowMs: number): void {
    if (this.#pendingSignature > commitSeqno) return;
    this.#pendingSignature = seqno(0);
    this.#crowd = this.#signed + this.#unsigned;
    this.#crowdUntilMs = nowMs + Math.min(nowMs - this.#signedAtMs, CROWD_MS_MAX);
    this.#signed = 0;
  }

  /** A roll-back ends at a signature, so nothing is unsigned after it, and no client waits. */
  handleRollback(): void {
    this.#unsigned = 0;
    this.#isUrgent = false;
    this.#signed = 0;
    this.#crowd = 0;
  }

  isDue(nowMs: number): boolean {
    if (this.#unsigned === 0) return false;
    const { entriesMax, delayMsMax } = this.#limits;
    if (this.#isUrgent || (!this.#isPending && this.#isCrowdHere(nowMs))) return true;
    return this.#unsigned >= entriesMax || nowMs - this.#unsignedSinceMs >= delayMsMax;
  }

  /** When time alone makes a signature due; `Infinity` when nothing is unsigned. */
  get dueMs(): number {
    if (this.#unsigned === 0) return Number.POSITIVE_INFINITY;
    const latestMs = this.#unsignedSinceMs + this.#limits.delayMsMax;
    return this.#isPending || this.#limits.fixed ? latestMs : Math.min(this.#crowdUntilMs, latestMs);
  }

  get #isPending(): boolean {
    return this.#pendingSignature > 0;
  }

  #isCrowdHere(nowMs: number): boolean {
    return !this.#limits.fixed && (this.#unsigned >= this.#crowd || nowMs >= this.#crowdUntilMs);
  }
}
