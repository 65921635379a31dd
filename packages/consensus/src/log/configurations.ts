/**
 * The active configurations and their quorums (docs/spec/consensus.md §10.1). Elections and commits
 * need a majority in each configuration by itself. A majority of all their nodes together is not
 * enough.
 */
import { type NodeId, type Seqno, seqno } from "@sealane/wire";
import { assert } from "../assert.js";
import type { Configuration } from "../interface.js";

/** The smallest majority of `nodes` nodes. */
export function quorum(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

export class Configurations {
  /**
   * Invariant: seqnos are strictly ascending. Each configuration has at least one node, and its
   * nodes are in ascending order. The first one is committed, the others are pending.
   */
  #list: Configuration[];
  /** All nodes in the list. This is a cache, and each change clears it. */
  #nodes: readonly NodeId[] | undefined;

  constructor(list: readonly Configuration[] = []) {
    this.#list = [];
    for (const { seqno, nodes } of list) this.add(seqno, nodes);
  }

  get all(): readonly Configuration[] {
    return [...this.#list];
  }

  get newest(): Configuration | undefined {
    return this.#list.at(-1);
  }

  /** The oldest configuration that is not committed. */
  get next(): Configuration | undefined {
    return this.#list[1];
  }

  /** All nodes of all active configurations, in ascending order. */
  get nodes(): readonly NodeId[] {
    this.#nodes ??= ascending(this.#list.flatMap((configuration) => configuration.nodes));
    return this.#nodes;
  }

  includes(node: NodeId): boolean {
    return this.#list.some((configuration) => configuration.nodes.includes(node));
  }

  /** The seqno of the newest configuration that includes `node`, or 0. */
  newestSeqnoOf(node: NodeId): Seqno {
    return this.#list.findLast((configuration) => configuration.nodes.includes(node))?.seqno ?? seqno(0);
  }

  /**
   * The seqno of the configuration that removes `node`. Undefined if the newest one has the node,
   * or none has it.
   */
  removalOf(node: NodeId): Seqno | undefined {
    const last = this.#list.findLastIndex(({ nodes }) => nodes.includes(node));
    return last < 0 ? undefined : this.#list[last + 1]?.seqno;
  }

  /**
   * Adds a pending configuration.
   * @returns false if it has the same nodes as the newest one, and is therefore ignored.
   */
  add(seqno: Seqno, nodes: readonly NodeId[]): boolean {
    const next = { seqno, nodes: ascending(nodes) };
    assert(next.nodes.length > 0, "a configuration has nodes");
    assert(this.newest === undefined || seqno > this.newest.seqno, "configurations are added in log order");
    if (this.newest !== undefined && equal(this.newest.nodes, next.nodes)) return false;
    this.#list.push(next);
    this.#nodes = undefined;
    return true;
  }

  rollback(to: Seqno): void {
    this.#list = this.#list.filter((configuration) => configuration.seqno <= to);
    this.#nodes = undefined;
  }

  /**
   * Drops the configurations that a committed one replaces.
   * @returns the nodes that this removes, in ascending order, or undefined if nothing was dropped.
   */
  commit(to: Seqno): readonly NodeId[] | undefined {
    const removed: NodeId[] = [];
    let dropped = false;
    for (;;) {
      const [current, next] = this.#list;
      if (current === undefined || next === undefined || next.seqno > to) break;
      removed.push(...current.nodes.filter((node) => !next.nodes.includes(node)));
      this.#list.shift();
      dropped = true;
    }
    if (!dropped) return undefined;
    this.#nodes = undefined;
    return ascending(removed);
  }

  /**
   * The highest seqno that a majority of every configuration has reached. Undefined if there is no
   * configuration.
   * @param reached - Returns the last seqno that a node holds, or 0 if that is unknown.
   */
  agreedSeqno(reached: (node: NodeId) => Seqno): Seqno | undefined {
    let agreed: Seqno | undefined;
    for (const { nodes } of this.#list) {
      const values = nodes.map(reached).sort((a, b) => a - b);
      const value = values[Math.floor((nodes.length - 1) / 2)];
      assert(value !== undefined, "a configuration has nodes");
      agreed = agreed === undefined || value < agreed ? value : agreed;
    }
    return agreed;
  }

  /**
   * Whether `holds` is true for a majority of every configuration. False if there is no
   * configuration.
   */
  everyQuorum(holds: (node: NodeId) => boolean): boolean {
    return this.every(({ nodes }) => nodes.filter(holds).length >= quorum(nodes.length));
  }

  /** Whether there is a configuration, and `holds` is true for each one. */
  every(holds: (configuration: Configuration) => boolean): boolean {
    return this.#list.length > 0 && this.#list.every(holds);
  }
}

/** Sorts ids by code unit, so that the order does not depend on the locale. */
export function ascending(nodes: Iterable<NodeId>): readonly NodeId[] {
  return [...new Set(nodes)].sort();
}

function equal(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((node, index) => node === b[index]);
}
