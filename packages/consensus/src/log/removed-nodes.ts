/**
 * Removed nodes that the service still needs (docs/spec/consensus.md §11.2 and §11.3). A node joins
 * this list when its removal is committed, and leaves it when a second entry that names it is
 * committed. CCF keeps the list in its key-value store. Here the core keeps it, so that every owner
 * does it right.
 */
import type { NodeId, Seqno } from "@sealane/wire";
import type { SecondEntry } from "../interface.js";
import { ascending } from "./configurations.js";

/** The nodes that the second entries of removals have retired, or have kept as spares. */
export type Released = Omit<SecondEntry, "seqno">;

const NOBODY: Released = { retired: [], spares: [] };

export class RemovedNodes {
  readonly #removed: Set<NodeId>;
  /** Not committed yet. Ascending in seqno. */
  #entries: SecondEntry[];

  constructor(removed: readonly NodeId[] = [], entries: readonly SecondEntry[] = []) {
    this.#removed = new Set(removed);
    this.#entries = [...entries];
  }

  /** Removed nodes that may not be switched off yet, in ascending order. */
  get removed(): readonly NodeId[] {
    return ascending(this.#removed);
  }

  has(node: NodeId): boolean {
    return this.#removed.has(node);
  }

  get entries(): readonly SecondEntry[] {
    return [...this.#entries];
  }

  /** Removed nodes without a second entry in the log, in ascending order. */
  get unmarked(): readonly NodeId[] {
    const marked = new Set(this.#entries.flatMap(({ retired, spares }) => [...retired, ...spares]));
    return this.removed.filter((node) => !marked.has(node));
  }

  /**
   * A configuration is committed.
   * @param removed - The nodes that it removes.
   * @param voters - All its nodes. A node that was removed earlier can be among them.
   */
  reconfigure(removed: readonly NodeId[], voters: readonly NodeId[]): void {
    for (const node of removed) this.#removed.add(node);
    for (const node of voters) this.#removed.delete(node);
  }

  /** A second entry was appended. */
  mark(entry: SecondEntry): void {
    this.#entries.push(entry);
  }

  rollback(to: Seqno): void {
    this.#entries = this.#entries.filter((entry) => entry.seqno <= to);
  }

  /** @returns the nodes on which nothing depends any longer. */
  commit(to: Seqno): Released {
    if (this.#entries.length === 0) return NOBODY;
    const committed = this.#entries.filter((entry) => entry.seqno <= to);
    this.#entries = this.#entries.filter((entry) => entry.seqno > to);
    const retired = committed.flatMap((entry) => entry.retired);
    const spares = committed.flatMap((entry) => entry.spares);
    for (const node of [...retired, ...spares]) this.#removed.delete(node);
    return { retired, spares };
  }
}
