/**
 * The one thread of a simulated node. Work takes virtual time, and the node sends nothing until its
 * turn is over. So a simulation shows what too much work does to heartbeats and commits.
 */
import type { Replication } from "@sealane/node/core";

/** What work costs, in ms of virtual time. */
export interface WorkCosts {
  /** The primary runs a write, with its handler, and makes its entry. */
  readonly writeMs: number;
  /** A backup checks and applies an entry. */
  readonly entryMs: number;
  /** A node reads 1,024 bytes from a client or another node. */
  readonly kibMs: number;
}

export class Processor {
  readonly #costs: WorkCosts;
  /** When the work so far is done, in simulation time. */
  #freeMs = 0;
  /** The entries up to here are paid for. */
  #paidSeqno: number | undefined;

  constructor(costs: WorkCosts) {
    this.#costs = costs;
  }

  /**
   * Pays for the entries that the node has appended since the last call.
   * @param bytes - Of the next input.
   * @returns the time at which the node can take an input that arrives now.
   */
  timeOfNext(nowMs: number, replication: Replication | undefined, bytes = 0): number {
    const { writeMs, entryMs, kibMs } = this.#costs;
    const { lastSeqno, role } = replication ?? {};
    const entries = Math.max(0, (lastSeqno ?? 0) - (this.#paidSeqno ?? lastSeqno ?? 0));
    this.#paidSeqno = lastSeqno;
    const workMs = entries * (role === "primary" ? writeMs : entryMs) + (bytes / 1024) * kibMs;
    this.#freeMs = Math.max(this.#freeMs, nowMs) + workMs;
    return Math.floor(this.#freeMs);
  }
}
