/** What a node shows of its state. */
import type { Replica } from "@sealane/consensus";
import { formatTxId, type NodeId } from "@sealane/wire";
import type { NodeState, PeerState } from "@sealane/wire/api";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { shownNodes } from "../../state/tables.js";

/** The read-only part of a replica (docs/spec/consensus.md §3). */
export type Replication = Omit<Replica, "handle" | "pollOutput">;

export function nodeState(
  nodeId: NodeId,
  { replica, state, standing, snapshots, disk }: ReplicatedLog,
  channels: PeerState[],
  uptimeMs: number,
): NodeState {
  return {
    nodeId,
    phase: standing.phase,
    role: standing.role,
    view: replica.view,
    lastSeqno: replica.lastSeqno,
    committed: formatTxId({ view: replica.viewAt(replica.commitSeqno), seqno: replica.commitSeqno }),
    primary: replica.primary ?? null,
    channels,
    nodes: shownNodes(state.nodes),
    snapshots: snapshots.health,
    // Clients of an earlier release refuse a field that they do not know.
    ...(disk !== "ok" && { disk }),
    uptimeMs,
  };
}
