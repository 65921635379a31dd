/**
 * Requests that were executed and now wait for their commit. Each one ends in one of four ways: it
 * is committed, it is lost, its deadline passes, or this node stops or is removed.
 *
 * After a roll-back there are two cases. No node can bring back entries that no signature covered,
 * because a new primary continues after its last signature (docs/spec/consensus.md §9.5). So these
 * are lost at once. Signed entries may be in the log of another node. If that node becomes primary,
 * they can still commit. So these stay in doubt until an entry with the same seqno commits.
 */
import type { Seqno, TxId } from "@sealane/wire";
import type { TxStatus } from "@sealane/wire/api";
import type { QueueState } from "../../base/vitals.js";

export type CommitOutcome = "committed" | "lost" | "deadline" | "ended";

export interface CommitWaiter {
  readonly txId: TxId;
  readonly deadlineMs: number;
  finish(outcome: CommitOutcome): void;
}

/** At most this many requests wait for their commit. Further ones are refused. */
const WAITING_MAX = 20_000;

export class CommitWaiters {
  /**
   * Invariant: seqnos ascend, because entries are executed in order. Deadlines ascend too, because
   * all requests wait equally long.
   */
  #waiters: CommitWaiter[] = [];
  /** Requests whose entries were signed and rolled back. Deadlines ascend. */
  #doubtful: CommitWaiter[] = [];

  get queue(): QueueState {
    return { name: "writes", length: this.#waiters.length + this.#doubtful.length, limit: WAITING_MAX };
  }

  add(waiter: CommitWaiter): void {
    this.#waiters.push(waiter);
  }

  /** @param status - Returns the status of a transaction after this commit. */
  handleCommit(seqno: Seqno, status: (txId: TxId) => TxStatus): void {
    const end = this.#waiters.findIndex(({ txId }) => txId.seqno > seqno);
    finish(this.#waiters.splice(0, end === -1 ? this.#waiters.length : end), "committed");
    if (this.#doubtful.length === 0) return;
    const settled = this.#doubtful.map((waiter) => ({ waiter, status: status(waiter.txId) }));
    this.#doubtful = this.#doubtful.filter((_, index) => !isFinal(settled[index]?.status));
    for (const { waiter, status } of settled) {
      if (isFinal(status)) waiter.finish(status === "committed" ? "committed" : "lost");
    }
  }

  /**
   * @param to - The last entry that is left.
   * @param signedTo - The last signature before the roll-back.
   */
  handleRollback(to: Seqno, signedTo: Seqno): void {
    const start = this.#waiters.findIndex(({ txId }) => txId.seqno > to);
    if (start === -1) return;
    const gone = this.#waiters.splice(start);
    this.#doubtful.push(...gone.filter(({ txId }) => txId.seqno <= signedTo));
    this.#doubtful.sort((a, b) => a.deadlineMs - b.deadlineMs);
    const lost = gone.filter(({ txId }) => txId.seqno > signedTo);
    finish(lost, "lost");
  }

  handleTick(nowMs: number): void {
    for (const list of [this.#waiters, this.#doubtful]) {
      const end = list.findIndex((waiter) => waiter.deadlineMs > nowMs);
      finish(list.splice(0, end === -1 ? list.length : end), "deadline");
    }
  }

  /** This node stops, or was removed from the service. */
  handleEnd(): void {
    finish([...this.#waiters.splice(0), ...this.#doubtful.splice(0)], "ended");
  }

  get waitUntilMs(): number {
    const never = Number.POSITIVE_INFINITY;
    return Math.min(this.#waiters[0]?.deadlineMs ?? never, this.#doubtful[0]?.deadlineMs ?? never);
  }
}

function isFinal(status: TxStatus | undefined): boolean {
  return status === "committed" || status === "invalid";
}

function finish(waiters: readonly CommitWaiter[], outcome: CommitOutcome): void {
  for (const waiter of waiters) waiter.finish(outcome);
}
