/** What a keeper must know of its node's place in the service. */
import type { RunningNode } from "@sealane/node";
import { parseTxId } from "@sealane/wire";
import { firstHeld, type NodeState } from "@sealane/wire/api";

export function isAlone({ nodes }: NodeState): boolean {
  return nodes.filter(({ status }) => status === "trusted").length === 1;
}

/** Only then does its committed state have all that earlier primaries have written. */
export function isCurrent({ committed, view }: NodeState): boolean {
  return parseTxId(committed).view === view;
}

/** A node that began with a snapshot gets the older entries in the background. */
export function fetchesPast({ nodeId, vitals }: RunningNode): boolean {
  const past = vitals?.past;
  const own = past?.nodes.find(({ id }) => id === nodeId)?.holds?.first ?? 1;
  return past !== undefined && own > (firstHeld(past) ?? own);
}
