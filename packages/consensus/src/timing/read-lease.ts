/**
 * Tells a primary until when no other node can have replaced it, for the option `readLease`
 * (docs/spec/consensus.md §7.6).
 *
 * After each message from its primary, a backup refuses votes for a fixed time. The primary must
 * know the earliest moment at which that time can have begun. A backup that confirms a round
 * received a message after the round began. So the lease counts from that beginning, and is
 * shortened by the possible difference of two clocks.
 *
 * A promise says how long that time is on one backup. It names one round, so it says nothing about
 * rounds that the backup confirms after a restart with other options.
 */
import type { NodeId, View } from "@sealane/wire";
import type { LeasePromise, ReplicaOptions } from "../interface.js";

export class ReadLease {
  readonly #clockDriftMax: number;
  readonly #clockStepMs: number;
  /** How long this node refuses votes at least, in true time. */
  readonly #refusesMs: number;
  /** On a primary: when the last promise of each peer ends, by this node's clock. */
  readonly #promisedUntilMs = new Map<NodeId, number>();
  #own: LeasePromise | undefined;

  /** @param refusalMs - How long this node refuses votes as a backup, by its own clock. */
  constructor(refusalMs: number, options: NonNullable<ReplicaOptions["readLease"]>) {
    const { clockDriftMax, clockStepMs = 0 } = options;
    this.#clockDriftMax = clockDriftMax;
    this.#clockStepMs = clockStepMs;
    // A fast clock shortens the refusal, and a rounded reading can hide one more step.
    this.#refusesMs = Math.max(0, refusalMs - clockStepMs) / (1 + clockDriftMax);
  }

  /** What this backup promises for the last round that it has heard. */
  get own(): LeasePromise | undefined {
    return this.#own;
  }

  /** This backup has heard a round from its primary. */
  handleRound(view: View, round: number): void {
    if (this.#own?.view === view && this.#own.round >= round) return;
    this.#own = { view, round, forMs: Math.floor(this.#refusesMs) };
  }

  /** A peer has made a promise for the round that began at `startedMs`. */
  handlePromise(from: NodeId, startedMs: number, forMs: number): void {
    this.#promisedUntilMs.set(from, startedMs + this.#onSlowClock(forMs));
  }

  /** This node has become primary. */
  forgetPromises(): void {
    this.#promisedUntilMs.clear();
  }

  /**
   * Whether a peer that confirmed a round from `startedMs` still refuses votes. This assumes that
   * the peer has the same options as this node.
   */
  covers(startedMs: number, nowMs: number): boolean {
    return nowMs - startedMs < this.#onSlowClock(this.#refusesMs);
  }

  /** Whether the peer's promise to refuse votes still holds. */
  isPromised(node: NodeId, nowMs: number): boolean {
    return nowMs < (this.#promisedUntilMs.get(node) ?? Number.NEGATIVE_INFINITY);
  }

  /** The least time that this node's clock can show when `trueMs` have really passed. */
  #onSlowClock(trueMs: number): number {
    return Math.max(0, trueMs * (1 - this.#clockDriftMax) - this.#clockStepMs);
  }
}
