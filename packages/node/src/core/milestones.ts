/** Tells the host when this node is ready, has handed its role over, or is retired. */

import { seqno } from "@sealane/wire";
import type { Feature } from "./feature.js";
import type { NodeParts } from "./requests/node-parts.js";

export type MilestoneOutput =
  /** `NodeCore.isReady` has become true. This comes once. */
  | { readonly type: "ready" }
  /** Another node is the primary. This comes once after the input `leave`. */
  | { readonly type: "left" }
  /** `NodeCore.isRetired` has become true. This comes once. */
  | { readonly type: "retired" };

export function milestones({ config, log, outputs }: NodeParts<MilestoneOutput>): Feature & { isReady(): boolean } {
  const { replica, standing } = log;
  const awaited = new Set<MilestoneOutput["type"]>(["ready", "retired"]);
  /** The node is ready once this entry is committed. */
  let readyFrom = seqno(1);

  function isReady(): boolean {
    const hasPlace = replica.configurations[0]?.nodes.includes(config.id) === true || standing.isSpare;
    return hasPlace && replica.commitSeqno >= readyFrom;
  }

  function next(): MilestoneOutput | undefined {
    if (standing.role !== "primary" && replica.primary !== undefined && awaited.delete("left")) return { type: "left" };
    if (awaited.has("ready") && isReady() && awaited.delete("ready")) return { type: "ready" };
    return standing.isRetired && awaited.delete("retired") ? { type: "retired" } : undefined;
  }

  if (config.tellsHost === true) outputs.atEnd(next);
  return {
    isReady,
    on: {
      start() {
        if (config.start.type === "recover") readyFrom = log.lastTxId.seqno;
      },
      leave: () => void awaited.add("left"),
      stop: () => awaited.clear(),
    },
  };
}
