/**
 * Finds nodes that ask to join a service. Only the primary knows such a node until a member votes
 * for it.
 */
import { type Client, ClientError } from "@sealane/client";
import type { NetworkNode, NetworkState } from "@sealane/wire/api";
import type { Service } from "./connection.js";
import { sayWaiting } from "./waiting.js";

/** A joining node repeats its request at least every 5 s. */
const PATIENCE_MS = 10_000;
const LOOK_AGAIN_MS = 250;
const SILENT_ATTEMPTS = 6;

/**
 * Returns the network as the node behind `client` sees it. If the primary can be reached, this
 * includes the nodes that ask to join.
 */
export async function networkWithJoiners(client: Client, service: Service): Promise<NetworkState> {
  const [{ nodeId }, network] = await Promise.all([client.state(), client.network()]);
  if (network.primaryApi === null || network.primary === nodeId) return network;
  const known = await service.askPrimary(network.primaryApi, (primary) => primary.network());
  const joiners = known?.nodes.filter(({ status }) => status === "pending") ?? [];
  const nodes = new Map<string, NetworkNode>([...network.nodes, ...joiners].map((node) => [node.id, node]));
  return { ...network, nodes: [...nodes.values()] };
}

/**
 * Repeats `attempt` for a while if it does not find a node. A new primary knows a joining node only
 * after the node has asked again.
 */
export async function untilFound<T>(attempt: () => Promise<T>): Promise<T> {
  const deadlineMs = performance.now() + PATIENCE_MS;
  for (let attempts = 1; ; attempts++) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof ClientError) || error.code !== "not-found" || performance.now() > deadlineMs) throw error;
      if (attempts === SILENT_ATTEMPTS)
        sayWaiting("the node to ask to join. Check its id, and that `sealane join` runs");
      await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
    }
  }
}

/** @throws {ClientError} `not-found` if the node is not in the service and does not ask to join. */
export async function findNode(client: Client, service: Service, id: string): Promise<NetworkNode> {
  const { nodes } = await networkWithJoiners(client, service);
  const node = nodes.find((known) => known.id === id);
  if (node !== undefined) return node;
  const message = `No node ${id} asks to join. Start it with "sealane join" and run this command again.`;
  throw new ClientError("not-found", message, { retryable: false });
}
