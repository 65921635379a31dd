/** Tells the observer of this node's gap, and of nodes that keep refusing its entries. */
import type { Replica } from "@sealane/consensus";
import type { NodeId, View } from "@sealane/wire";
import type { Outputs } from "../../../base/outputs.js";

const VOTE = "vote like the other nodes";
const GAP =
  "its disk may have lost entries that it had confirmed. It gets them from the primary. " +
  "If the service has no primary, start all of its other nodes. " +
  "If it still uses the formats of release 0.5.0, restart its primary while all other nodes run";
const LOSS = "rule out a loss";
const IN_DOUBT =
  "too many nodes have found the end of their ledger torn or damaged, and the service continues with all that any of them has. " +
  "After a power failure, nothing that was confirmed is lost. " +
  "If files were damaged or removed, the writes of the last second before that may be lost, so check them";

export class LogTroubles {
  readonly #outputs: Pick<Outputs, "observe">;
  #hasGap = false;
  #wonInDoubt: View | undefined;
  #refusing: readonly NodeId[] = [];

  constructor(outputs: Pick<Outputs, "observe">) {
    this.#outputs = outputs;
  }

  handleGap(hasGap: boolean): void {
    if (hasGap !== this.#hasGap)
      this.#outputs.observe?.({ type: "problem", what: VOTE, why: hasGap ? GAP : undefined });
    this.#hasGap = hasGap;
  }

  /** Says once for each such election that it may have given up confirmed writes. */
  handleElection(wonInDoubt: View | undefined): void {
    if (wonInDoubt !== this.#wonInDoubt) this.#outputs.observe?.({ type: "problem", what: LOSS, why: IN_DOUBT });
    this.#wonInDoubt = wonInDoubt;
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
