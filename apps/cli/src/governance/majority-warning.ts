/** Warns of a change of nodes that the service would refuse, because too few nodes answer. */
import type { Client } from "@sealane/client";
import { countsForMajorities, type GovernanceAction, type NodeState, standingOf } from "@sealane/wire/api";
import type { Service } from "../connection.js";

/** @returns undefined if there is nothing to say. */
export async function majorityWarning(
  client: Client,
  service: Service,
  action: GovernanceAction,
): Promise<string | undefined> {
  if (action.type !== "remove-node" && action.type !== "trust-spare") return undefined;
  const own = await client.state();
  if (!own.nodes.some((node) => node.id === action.nodeId && countsForMajorities(node))) return undefined;
  const state = own.role === "primary" ? own : await stateOfPrimary(own, service);
  if (state?.role !== "primary") {
    return "the primary did not say which nodes answer. Check with `sealane status` that the others can do without this node";
  }
  const left = state.nodes.filter((node) => countsForMajorities(node) && node.id !== action.nodeId);
  const silent = standingOf(state).missing.filter(({ id }) => left.some((node) => node.id === id));
  if (silent.length === 0 || 2 * silent.length < left.length) return undefined;
  const what = `only ${left.length - silent.length} of the ${left.length} remaining nodes would answer, so the service will refuse this change`;
  return `${what}. Remove the silent node first, or start it again: ${silent.map(({ id }) => id).join(", ")}`;
}

/** Only the primary hears from all nodes. */
async function stateOfPrimary({ primary, nodes }: NodeState, service: Service): Promise<NodeState | undefined> {
  const address = nodes.find(({ id }) => id === primary)?.apiAddress;
  return address === undefined ? undefined : service.askPrimary(address, (client) => client.state());
}
