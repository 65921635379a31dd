/**
 * Hands the role of primary to a chosen node. CCF does this only when a primary retires
 * (docs/spec/consensus.md §9.9).
 *
 * The target must first hold every entry, and every entry must be signed and committed. An election
 * would drop unsigned entries. Then this primary asks the target to stand for election, and repeats
 * this with every heartbeat, because a message may be lost. The target wins unless the others
 * cannot hear it.
 *
 * The owner must hold back new writes during a transfer. The core still accepts their entries,
 * because the primary may already have them on its disk. If the core refused one and the transfer
 * then failed, this view would continue, and a later entry would get the same id.
 *
 * A transfer ends after `patienceMs` at the latest. A delayed message can still start an
 * election afterwards. That costs some time, but no signed entry.
 */
import type { NodeId, View } from "@sealane/wire";
import type { Entry, TransferOutcome } from "./interface.js";
import type { ReplicaState } from "./replica-state.js";

interface Transfer {
  readonly to: NodeId;
  /** The view in which this node was primary when the transfer began. */
  readonly view: View;
  readonly deadlineMs: number;
  /** Whether the target held everything when the last input ended. */
  readonly caughtUp: boolean;
  /** When this node last asked the target to stand for election. */
  readonly askedMs: number;
}

export class Transfers<E extends Entry> {
  readonly #state: ReplicaState<E>;
  #current: Transfer | undefined;

  constructor(state: ReplicaState<E>) {
    this.#state = state;
  }

  request(to: NodeId): void {
    const { view, nowMs, options } = this.#state;
    const refusal = this.#refusal(to);
    if (refusal !== undefined) this.#report(to, refusal);
    else {
      const deadlineMs = nowMs + options.patienceMs;
      this.#current = { to, view, deadlineMs, caughtUp: false, askedMs: Number.NEGATIVE_INFINITY };
    }
  }

  #refusal(to: NodeId): TransferOutcome | undefined {
    const { id, role, log, lease } = this.#state;
    if (role !== "primary") return "not-primary";
    if (to === id) return "is-primary";
    if (log.configurations.newest?.nodes.includes(to) !== true) return "not-a-member";
    if (lease !== undefined) return "lease"; // the others would not vote for the target
    return this.#current === undefined ? undefined : "in-progress";
  }

  /** The node to which this primary is handing over. */
  get target(): NodeId | undefined {
    return this.#isLeading ? this.#current?.to : undefined;
  }

  /** Whether a transfer waits until the last entries are signed. */
  get needsSignature(): boolean {
    const { log } = this.#state;
    return this.target !== undefined && log.lastCommittableSeqno < log.lastSeqno;
  }

  get deadlineMs(): number {
    return this.#current?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  /** Continues or ends the transfer. `Replica` calls this at the end of each input. */
  settle(): void {
    const current = this.#current;
    if (current === undefined) return;
    const { primary, view, nowMs } = this.#state;
    if (primary === current.to) this.#end(current, "completed");
    else if (primary !== undefined && view > current.view) this.#end(current, "another-elected");
    else if (nowMs >= current.deadlineMs) this.#end(current, "timed-out");
    else if (this.#isLeading) this.#askWhenCaughtUp(current);
  }

  get #isLeading(): boolean {
    return this.#state.role === "primary" && this.#state.view === this.#current?.view;
  }

  #askWhenCaughtUp(current: Transfer): void {
    const { log, peers, nowMs, options } = this.#state;
    const { view, to } = current;
    const caughtUp = peers.get(to)?.matchSeqno === log.lastSeqno && log.commitSeqno === log.lastSeqno;
    this.#current = { ...current, caughtUp };
    // Do not ask in the same input as the last commit. The owner must first answer the requests
    // that this commit completes. A node that enters the next view no longer accepts these answers.
    if (!caughtUp || !current.caughtUp || nowMs - current.askedMs < options.heartbeatMs) return;
    this.#current = { ...current, askedMs: nowMs };
    this.#state.send(to, { type: "propose-request-vote", view });
  }

  #end({ to }: Transfer, outcome: TransferOutcome): void {
    this.#current = undefined;
    this.#report(to, outcome);
  }

  #report(to: NodeId, outcome: TransferOutcome): void {
    this.#state.outputs.push({ type: "transfer", to, outcome });
  }
}
