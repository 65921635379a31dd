/** Estimates on the primary how many entries each other node lacks. */
import type { Replica } from "@sealane/consensus";
import { type NodeId, seqno } from "@sealane/wire";

type Primary = Pick<Replica, "peers" | "lastSeqno" | "view" | "viewAt">;

export function lagsIn(replica: Primary): ReadonlyMap<NodeId, number> {
  // A node that has confirmed nothing may hold all of the earlier views, unless it has said no.
  return new Map(
    replica.peers.map(({ node, matchSeqno, sentSeqno }) => [
      node,
      Math.max(0, replica.lastSeqno - (matchSeqno || Math.min(inheritedBy(replica), sentSeqno))),
    ]),
  );
}

/** The number of entries from before the current view. */
function inheritedBy(replica: Primary): number {
  let [low, high]: [number, number] = [0, replica.lastSeqno];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (replica.viewAt(seqno(middle)) < replica.view) low = middle;
    else high = middle - 1;
  }
  return low;
}
