/**
 * Linearizable reads: a read sees every write that was answered before the read began. This is an
 * addition to CCF, whose reads may be older.
 *
 * A primary may have lost its role without knowing it. It was still primary when a read arrived if
 * a majority of every active configuration was in its view after that moment. So the primary begins
 * a round: its messages carry a new number, and the acknowledgements return it. A round writes
 * nothing. Reads that arrive while a round is under way share the next one
 * (docs/spec/consensus.md §7.6, which has the full argument).
 */
import { type NodeId, type View, view } from "@sealane/wire";
import type { Entry, LeasePromise, ReadRefusal } from "./interface.js";
import type { ReplicaState } from "./replica-state.js";

/** The most reads that wait. A primary without a majority could otherwise collect them for ever. */
export const READS_MAX = 65_536;

interface PendingRead {
  readonly token: number;
  /** The first round that begins after the read arrived. */
  readonly round: number;
}

export class Reads<E extends Entry> {
  readonly #state: ReplicaState<E>;
  /**
   * In order of arrival, so `round` never falls. Invariant: all arrived in `#view`, and this node
   * was its primary when the last input ended.
   */
  #pending: PendingRead[] = [];
  #view: View = view(0);

  constructor(state: ReplicaState<E>) {
    this.#state = state;
  }

  request(token: number): void {
    const { role, view } = this.#state;
    if (role !== "primary") this.#refuse(token, "not-primary");
    else if (this.#pending.length >= READS_MAX) this.#refuse(token, "too-many");
    else {
      this.#view = view;
      this.#pending.push({ token, round: this.#lastRound + 1 });
    }
  }

  /**
   * Accepts a promise only for the current round, or for the last round that its sender has
   * confirmed.
   */
  receivePromise(from: NodeId, promise: LeasePromise): void {
    const { role, view, peers, round, lease } = this.#state;
    const peer = peers.get(from);
    if (role !== "primary" || promise.view !== view || peer === undefined) return;
    const named = [round, peer.round].find((known) => known?.number === promise.round);
    if (named !== undefined) lease?.handlePromise(from, named.startedMs, promise.forMs);
  }

  /**
   * Begins a round if reads wait for one and none is under way.
   * @returns whether it did. Then send a message to every peer.
   */
  beginRound(): boolean {
    const [oldest] = this.#pending;
    if (oldest === undefined || oldest.round <= this.#lastRound) return false;
    this.#state.beginRound();
    return true;
  }

  /**
   * Answers the reads that are confirmed, or refuses all if this node is no longer primary in their
   * view. `Replica` calls this at the end of each input.
   */
  settle(): void {
    if (this.#pending.length === 0) return;
    const { role, view, log, outputs } = this.#state;
    if (role !== "primary" || view !== this.#view) {
      for (const { token } of this.#pending.splice(0)) this.#refuse(token, "primary-changed");
      return;
    }
    // A new primary must first commit an entry of its own view. Before that, it may not know
    // everything that earlier primaries committed.
    if (log.viewOf(log.commitSeqno) !== view) return;
    const confirmed = this.#confirmedRound();
    const waiting = this.#pending.findIndex(({ round }) => round > confirmed);
    const ready = this.#pending.splice(0, waiting < 0 ? this.#pending.length : waiting);
    for (const { token } of ready) outputs.push({ type: "read-ready", token, seqno: log.commitSeqno });
  }

  get #lastRound(): number {
    return this.#state.round?.number ?? 0;
  }

  /** Reads that wait for this round or an earlier one are confirmed. */
  #confirmedRound(): number {
    const { id, log, peers, round, nowMs, lease } = this.#state;
    const roundOf = (node: NodeId) => peers.get(node)?.round;
    const isCovered = (node: NodeId) =>
      lease?.covers(roundOf(node)?.startedMs ?? Number.NEGATIVE_INFINITY, nowMs) && lease.isPromised(node, nowMs);
    // With a valid lease, or without other nodes, no read needs a round.
    if (log.configurations.everyQuorum((node) => node === id || isCovered(node) === true)) {
      return Number.POSITIVE_INFINITY;
    }
    const isConfirmed = log.configurations.everyQuorum((node) => node === id || roundOf(node) === round);
    return isConfirmed ? this.#lastRound : 0;
  }

  #refuse(token: number, reason: ReadRefusal): void {
    this.#state.outputs.push({ type: "read-refused", token, reason });
  }
}
