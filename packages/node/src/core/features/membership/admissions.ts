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
import type { Reader, Store } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import type { Duty } from "../../feature.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { nodeInfos, participationOf, type RecordedNode } from "../../state/tables.js";
import { admitNode } from "./node-records.js";

/**
 * A node has caught up when it lacks at most this many entries. It gets them within a fraction of a
 * second.
 */
export const BEHIND_MAX = 1_000;

/** @param silentMsMax - A node that has been silent for longer may have died since. */
export function admissions(log: ReplicatedLog, silentMsMax: number): Duty {
  /** The records from which `waiting` was made. */
  let known: readonly RecordedNode[] = [];
  let waiting: ReturnType<typeof waitingIn> = [];

  function take(store: Store, _timeOfDay: number, nowMs: number): WriteSet {
    const { replica, state } = log;
    if (known !== state.nodes) waiting = waitingIn(store.read("latest"), state.nodes);
    known = state.nodes;
    const next = waiting.find(({ id, trustedIn }) => {
      // The replica ignores a late acknowledgement of entries that were rolled back.
      const peer = replica.peers.find(({ node }) => node === id);
      if (peer === undefined || nowMs - peer.lastAckMs > silentMsMax) return false;
      return peer.matchSeqno >= trustedIn && replica.lastSeqno - peer.matchSeqno <= BEHIND_MAX;
    });
    if (next === undefined) return [];
    const tx = store.begin();
    admitNode(tx, next.id, next.info);
    return tx.writeSet();
  }

  return { take };
}

function waitingIn(latest: Reader, nodes: readonly RecordedNode[]) {
  return nodes.flatMap(({ id, status }) => {
    const info = status === "trusted" ? latest.map(nodeInfos).get(id) : undefined;
    const trustedIn = latest.map(nodeInfos).versionOf(id)?.seqno;
    if (info === undefined || trustedIn === undefined) return [];
    return info.joined && participationOf(latest, id, info) !== "learner" ? [] : { id, info, trustedIn };
  });
}
