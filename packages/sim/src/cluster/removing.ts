/** A node on its way out of the service: the consortium votes, and the node retires. */
import { RETRY_MS, RepeatedRequest, type RequestWorld } from "./repeated-request.js";
import type { Answer, SimulatedNode } from "./simulated-node.js";

/**
 * @param whenRetired - Called once the node may be switched off (docs/spec/consensus.md §11).
 * @param via - The node to ask first.
 */
export function removeNode(
  world: RequestWorld,
  node: SimulatedNode,
  whenRetired: () => void,
  via?: SimulatedNode,
): void {
  const requests = new RepeatedRequest(world, via);
  const ballot = world.consortium.ballot({ type: "remove-node", nodeId: node.id }, world.nowMs);
  const handleAnswer = ({ status }: Answer): void => {
    if (status !== 200) requests.turnTo(undefined);
    requests.later(RETRY_MS, checkRetired);
  };
  /** Looks at the node's record, because a ballot may count although its answer was lost. */
  const checkRetired = (): void => {
    const witness = world.pickNode();
    const record = witness?.state(world.nowMs)?.nodes.find(({ id }) => id === node.id);
    if (record?.retiredCommitted === true) whenRetired();
    else if (record?.status === "retired") requests.later(RETRY_MS, checkRetired);
    else requests.send(ballot, handleAnswer, checkRetired);
  };
  requests.send(ballot, handleAnswer, checkRetired);
}
