/**
 * Decides who is at fault when entries do not fit this node's ledger: their sender, or this node
 * (docs/spec/consensus.md §8.5). One sender proves nothing, because a thief may hold its key. This
 * node is at fault only if two senders agree. Each of them must have sent all entries since the
 * last signature.
 */
import type { NodeId } from "@sealane/wire";

export class Misfits {
  /**
   * The senders of the entries after the last signature. They may include senders of entries that
   * were dropped since. After a restart they are unknown.
   */
  readonly #senders = new Set<NodeId | "unknown">(["unknown"]);
  /**
   * Nodes whose entries did not fit, although they had sent all entries since the last signature.
   */
  readonly #accusers = new Set<NodeId>();

  handleFit(from: NodeId, isSignature: boolean): void {
    this.#senders.add(from);
    if (!isSignature) return;
    this.#senders.clear();
    this.#accusers.clear();
  }

  /**
   * Call it when an entry does not fit. The unsigned entries before it are dropped too.
   * @returns whether this node is at fault.
   */
  handleMisfit(from: NodeId): boolean {
    this.#senders.add(from);
    if (this.#senders.size === 1) this.#accusers.add(from);
    this.#senders.clear();
    return this.#accusers.size > 1;
  }
}
