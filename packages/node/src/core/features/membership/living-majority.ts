/**
 * Refuses a change of nodes after which the nodes that answer would be no majority. The service
 * could then commit nothing more, not even a repair (docs/spec/node.md §2.1).
 */
import type { NodeId } from "@sealane/wire";
import { SILENT_MS_MAX } from "@sealane/wire/api";
import { conflict, overloaded } from "../../../base/errors.js";

/** A node that works answers several times within this many heartbeats. */
const ANSWER_HEARTBEATS = 5;

/** A node is `unclear` if it has not answered lately, but may only be slow. */
export type Liveness = "answers" | "unclear" | "silent";

/**
 * @param unheardMs - The time since the node's last message. `Infinity` if there was none.
 * @param awaitedMs - How long this primary has waited for an answer. It starts at its election.
 */
export function livenessAfter(unheardMs: number, awaitedMs: number, heartbeatMs: number): Liveness {
  if (unheardMs <= ANSWER_HEARTBEATS * heartbeatMs) return "answers";
  return awaitedMs > SILENT_MS_MAX ? "silent" : "unclear";
}

/** @throws RequestError `conflict`; `overloaded` while it is too early to tell. */
export function assertLivingMajority(
  before: readonly NodeId[],
  after: readonly NodeId[],
  livenessOf: (id: NodeId) => Liveness,
): void {
  const answer = (nodes: readonly NodeId[]): boolean =>
    2 * nodes.filter((id) => livenessOf(id) === "answers").length > nodes.length;
  if (answer(after)) return;
  const silent = after.filter((id) => livenessOf(id) === "silent");
  // If this primary hears no majority even now, its own process may have been suspended.
  if (2 * silent.length < after.length || !answer(before)) {
    throw overloaded("Too few of the nodes that would remain have answered lately.");
  }
  const [first] = silent;
  const isNew = silent.every((id) => !before.includes(id));
  const advice = isNew ? "Start that node first." : "Remove the silent node first, or start it again.";
  throw conflict(
    `The node ${first} does not answer, so this change would leave the service without a majority. ${advice}`,
  );
}
