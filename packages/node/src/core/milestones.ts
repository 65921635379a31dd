/** Tells the host when this node is ready, has handed its role over, or is retired. */

import { type Seqno, seqno } from "@sealane/wire";
import type { Feature, Listeners } from "./feature.js";
import type { NodeParts } from "./requests/node-parts.js";

export type MilestoneOutput =
  /** `NodeCore.isReady` has become true. This comes once. */
  | { readonly type: "ready" }
  /** Another node is the primary. This comes once after the input `leave`. */
  | { readonly type: "left" }
  /** `NodeCore.isRetired` has become true. This comes once. */
  | { readonly type: "retired" };

export class Milestones implements Feature {
  readonly #parts: NodeParts;
  readonly #awaited = new Set<MilestoneOutput["type"]>(["ready", "retired"]);
  /** The node is ready once this entry is committed. */
  #readyFrom: Seqno = seqno(1);

  constructor(parts: NodeParts<MilestoneOutput>) {
    this.#parts = parts;
    if (parts.config.tellsHost === true) parts.outputs.atEnd(() => this.#next());
  }

  readonly on: Listeners = {
    start: () => {
      if (this.#parts.config.start.type === "recover") this.#readyFrom = this.#parts.log.lastTxId.seqno;
    },
    leave: () => void this.#awaited.add("left"),
    stop: () => this.#awaited.clear(),
  };

  get isReady(): boolean {
    const { replica, standing } = this.#parts.log;
    const hasPlace = replica.configurations[0]?.nodes.includes(this.#parts.config.id) === true || standing.isSpare;
    return hasPlace && replica.commitSeqno >= this.#readyFrom;
  }

  #next(): MilestoneOutput | undefined {
    const { replica, standing } = this.#parts.log;
    const awaited = this.#awaited;
    if (standing.role !== "primary" && replica.primary !== undefined && awaited.delete("left")) return { type: "left" };
    if (awaited.has("ready") && this.isReady && awaited.delete("ready")) return { type: "ready" };
    return standing.isRetired && awaited.delete("retired") ? { type: "retired" } : undefined;
  }
}
