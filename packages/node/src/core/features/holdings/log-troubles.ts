/** Tells the observer of this node's gap, and of nodes that keep refusing its entries. */
import type { Replica } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";
import type { Outputs } from "../../../base/outputs.js";

const VOTE = "vote like the other nodes";
const GAP =
  "its disk may have lost entries that it had confirmed. It gets them from the primary. " +
  "If the service has no primary, start all of its other nodes. " +
  "If it still uses the formats of release 0.5.0, restart its primary while all other nodes run";

export class LogTroubles {
  readonly #outputs: Pick<Outputs, "observe">;
  #hasGap = false;
  #refusing: readonly NodeId[] = [];

  constructor(outputs: Pick<Outputs, "observe">) {
    this.#outputs = outputs;
  }

  handleGap(hasGap: boolean): void {
    if (hasGap !== this.#hasGap)
      this.#outputs.observe?.({ type: "problem", what: VOTE, why: hasGap ? GAP : undefined });
    this.#hasGap = hasGap;
  }

  /** Only a primary may call this. */
  handlePeers(peers: Replica["peers"]): void {
    for (const { node, refusesAfter } of peers) {
      if ((refusesAfter !== undefined) === this.#refusing.includes(node)) continue;
      const why =
        `that node keeps refusing those after entry ${refusesAfter}, so it gets them more and more rarely. ` +
        "This node checks its own copy of them. If that does not help, check the memory and the disk of both";
      const what = `pass its entries to node ${node}`;
      this.#outputs.observe?.({ type: "problem", what, why: refusesAfter === undefined ? undefined : why });
    }
    this.#refusing = peers.flatMap(({ node, refusesAfter }) => (refusesAfter === undefined ? [] : node));
  }
}
