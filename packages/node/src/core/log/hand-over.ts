/**
 * Decides to whom a primary hands its role while its disk is full or damaged or its clock is wrong,
 * or before it stops. It asks the nodes one after another, because one with the same reason does
 * not follow the request.
 */
import type { Replica } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";

/**
 * When no node took over, the primary asks all of them again after this time. Each question stops
 * the writes for up to `patienceMs`.
 */
const PAUSE_MS = 300_000;

export class HandOver {
  readonly #asked = new Set<NodeId>();
  #pausesUntilMs = Number.NEGATIVE_INFINITY;

  /** @returns whom this primary should ask now. */
  next(replica: Pick<Replica, "configurations" | "peers" | "transferringTo">, nowMs: number): NodeId | undefined {
    if (replica.transferringTo !== undefined || nowMs < this.#pausesUntilMs) return undefined;
    const voters = replica.configurations.at(-1)?.nodes ?? [];
    const [best] = replica.peers
      .filter(({ node }) => voters.includes(node) && !this.#asked.has(node))
      .sort((a, b) => b.matchSeqno - a.matchSeqno || b.lastAckMs - a.lastAckMs);
    if (best === undefined) {
      this.#asked.clear();
      this.#pausesUntilMs = nowMs + PAUSE_MS;
      return undefined;
    }
    this.#asked.add(best.node);
    return best.node;
  }

  /** This node is not the primary, or wants to stay it. */
  reset(): void {
    this.#asked.clear();
    this.#pausesUntilMs = Number.NEGATIVE_INFINITY;
  }
}
