/**
 * When the removal of a node is committed, the primary writes a second entry about it
 * (docs/spec/consensus.md §11.3).
 */
import type { Store } from "@sealane/kv";
import type { NodeId, WriteSet } from "@sealane/wire";
import type { Duty } from "../../feature.js";
import { completeRemovals } from "./node-records.js";

export class Retirements implements Duty {
  /** Removed nodes for which this primary still has to write the second entry. */
  #waiting: readonly NodeId[] = [];

  /**
   * @param nodes - All removed nodes that still need the second entry. Replaces the earlier list.
   */
  handleCleanup(nodes: readonly NodeId[]): void {
    this.#waiting = nodes;
  }

  /** This node is not the primary. The next primary gets the list from its own replica. */
  handleNoPrimary(): void {
    this.#waiting = [];
  }

  /** @returns the writes for all removed nodes that wait; empty when nothing is left to write. */
  take(store: Store): WriteSet {
    if (this.#waiting.length === 0) return [];
    const tx = store.begin();
    completeRemovals(tx, this.#waiting);
    this.#waiting = [];
    return tx.writeSet();
  }
}
