/**
 * The nodes of the service, as its operator sees them. This class says whether the service can lose
 * one more node.
 */
import type { NodeId } from "@sealane/wire";
import type { Joining } from "./joining.js";
import type { SimulatedNode } from "./simulated-node.js";

export class Roster {
  /** Voters and spares that are up, or down for a while. */
  readonly #live = new Set<SimulatedNode>();
  /** Those that never come back. Voters among them count in quorums until they are replaced. */
  readonly #lost = new Set<SimulatedNode>();
  readonly #joining = new Set<Joining>();
  readonly #leaving = new Set<SimulatedNode>();
  /** Voters that are down with a damaged disk. Their restart shows whether they are lost. */
  readonly #damaged = new Set<SimulatedNode>();

  get live(): readonly SimulatedNode[] {
    return [...this.#live];
  }

  get size(): number {
    return this.#live.size + this.#lost.size;
  }

  /** The number of nodes that are joining or leaving. */
  get changing(): number {
    return this.#joining.size + this.#leaving.size;
  }

  /** The public keys of the nodes that are joining, in DER. Anyone can read them in the ledger. */
  get newcomers(): readonly Uint8Array[] {
    return [...this.#joining].map(({ publicKey }) => publicKey);
  }

  addFounder(node: SimulatedNode): void {
    this.#live.add(node);
  }

  /** A recovery or a restore leaves only this node. */
  startOver(node: SimulatedNode): void {
    for (const nodes of [this.#live, this.#lost, this.#joining, this.#leaving, this.#damaged]) nodes.clear();
    this.#live.add(node);
  }

  addJoining(joining: Joining): void {
    this.#joining.add(joining);
    joining.whenActive((node) => {
      this.#joining.delete(joining);
      this.#live.add(node);
    });
  }

  /** The removal of this node has begun. The node counts until `remove`. */
  addLeaving(node: SimulatedNode): void {
    this.#leaving.add(node);
  }

  /** This node is no longer a voter. */
  remove(node: SimulatedNode): void {
    this.#live.delete(node);
    this.#lost.delete(node);
    this.#leaving.delete(node);
  }

  /** This node has lost its data, and never comes back. */
  lose(node: SimulatedNode): void {
    if (this.#live.delete(node)) this.#lost.add(node);
  }

  isLost(node: SimulatedNode): boolean {
    return this.#lost.has(node);
  }

  has(node: SimulatedNode): boolean {
    return this.#live.has(node) || this.#lost.has(node);
  }

  /** Whether the others are a quorum without this node, both before and after its removal. */
  canSpare(node: SimulatedNode): boolean {
    if (!this.isSettled || !this.#live.has(node)) return false;
    const counting = this.#counting;
    const others = counting.filter((id) => id !== node.id);
    const left = others.filter((id) => this.#isLive(id)).length;
    return left >= quorumOf(counting.length) && left >= quorumOf(others.length);
  }

  /** Whether one more node may join. It counts in quorums before it holds any entries. */
  get canGrow(): boolean {
    const counting = this.#counting;
    return this.isSettled && counting.filter((id) => this.#isLive(id)).length >= quorumOf(counting.length + 1);
  }

  /** The nodes that count in quorums. The service itself replaces silent ones by spares. */
  get #counting(): readonly NodeId[] {
    const known = this.live.flatMap(({ replication }) => replication ?? []);
    return known.sort((a, b) => b.commitSeqno - a.commitSeqno)[0]?.configurations.at(-1)?.nodes ?? [];
  }

  #isLive(id: NodeId): boolean {
    return this.live.some((node) => node.id === id);
  }

  /** Whether the number of healthy voters is certain: no node joins, leaves, or may be lost. */
  get isSettled(): boolean {
    return this.changing === 0 && this.#damaged.size === 0 && this.live.every(knowsCommit);
  }

  markDamaged(node: SimulatedNode): void {
    this.#damaged.add(node);
  }

  /** @returns whether the node was marked as damaged. */
  endDamaged(node: SimulatedNode): boolean {
    return this.#damaged.delete(node);
  }
}

/**
 * Whether a node knows that the last configuration is committed, even after a restart. Until then
 * it also needs votes from the configuration before, which may have no node to spare
 * (docs/guarantees.md).
 */
function knowsCommit({ replication, disk }: SimulatedNode): boolean {
  const [configuration, next] = replication?.configurations ?? [];
  return configuration !== undefined && next === undefined && configuration.seqno <= disk.hardState.commitSeqno;
}

function quorumOf(size: number): number {
  return Math.floor(size / 2) + 1;
}
