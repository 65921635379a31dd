/**
 * Admits trusted nodes to the configuration once they have caught up. Until then they only learn,
 * so a slow or dead joiner never delays a commit (docs/spec/consensus.md §10.2). Spares learn for
 * as long as nobody needs them.
 *
 * A trusted node receives the service's secrets when it joins. It has stored them by the time it
 * acknowledges the entry that trusts it. So the same transaction marks its record as joined. From
 * then on, no node gives the secrets to anyone with this node's key, and a thief who steals the key
 * later cannot get them.
 */
import type { NodeId } from "@sealane/wire";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { nodeInfos, placeOf, type RecordedNode } from "../../state/tables.js";
import { admitNode } from "./node-records.js";

/**
 * A node has caught up when it lacks at most this many entries. It gets them within a fraction of a
 * second.
 */
export const BEHIND_MAX = 1_000;

export class JoinedNodes {
  readonly #log: ReplicatedLog;
  /** The nodes on record when `#settled` was empty. */
  #nodes: readonly RecordedNode[] = [];
  /** The nodes for which there is nothing to do until a record changes. */
  readonly #settled = new Set<NodeId>();

  constructor(log: ReplicatedLog) {
    this.#log = log;
  }

  /** Call this after the replica has handled an acknowledgement of the node. */
  handleAcknowledgement(id: NodeId, nowMs: number): void {
    const { replica, standing, state, store } = this.#log;
    if (standing.role !== "primary") return;
    if (this.#nodes !== state.nodes) this.#settled.clear();
    this.#nodes = state.nodes;
    // If this returns early, the next acknowledgement tries again.
    if (this.#settled.has(id) || this.#log.refusesWrites) return;
    const tx = store.begin();
    const info = tx.map(nodeInfos).get(id);
    const trustedIn = tx.map(nodeInfos).versionOf(id);
    if (info?.status !== "Trusted" || (info.joined && placeOf(tx, id, info) !== "learner")) {
      this.#settled.add(id);
      return;
    }
    // A late acknowledgement may be about entries that were rolled back. The replica ignores those.
    const acknowledged = replica.peers.find(({ node }) => node === id)?.matchSeqno ?? 0;
    if (replica.lastSeqno - acknowledged > BEHIND_MAX) return;
    if (trustedIn === undefined || trustedIn.seqno > acknowledged) return;
    admitNode(tx, id, info);
    this.#log.append(tx.writeSet(), nowMs);
  }
}
