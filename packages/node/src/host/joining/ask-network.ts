/** Asks another node which nodes the service has, and what time it is. */
import type { NodeId } from "@sealane/wire";
import { type NetworkNode, parseNetworkState } from "@sealane/wire/api";
import type { TlsIdentity } from "../shared/membership.js";
import type { Problems } from "../shared/problems.js";
import { accepted, askNode } from "./ask-node.js";

const HALF_A_SECOND_MS = 500;

export interface AskedNetwork {
  /** The node that answered. TLS has proven its key. Undefined if the runtime does not show it. */
  readonly from: NodeId | undefined;
  readonly nodes: readonly NetworkNode[];
  /** How far the other node's clock is ahead of ours, give or take a second. */
  readonly aheadMs: number;
}

/**
 * @param address - `host:port` of the node's API.
 * @param serviceCertificate - PEM. Only nodes that this service has endorsed can answer.
 * @param identity - Proves which node asks. Not every service answers strangers.
 * @param problems - Hears why there is no valid answer.
 * @returns undefined if there is no valid answer. The caller can ask again later.
 */
export async function askNetwork(
  address: string,
  serviceCertificate: string,
  identity: TlsIdentity | undefined,
  signal: AbortSignal,
  problems?: Problems,
): Promise<AskedNetwork | undefined> {
  const url = `https://${address}`;
  const report = problems && { to: problems, what: `ask ${url} for its time and the nodes that it knows` };
  const request = { method: "GET", path: "/node/network", signal, ...(report && { report }) };
  const askedMs = Date.now();
  return askNode(url, { serviceCertificate, identity }, request, (answer) => {
    const ourMs = (askedMs + Date.now()) / 2;
    const theirMs = Date.parse(answer.date ?? "") + HALF_A_SECOND_MS; // it names whole seconds
    const { nodes } = parseNetworkState(accepted(answer));
    return { from: answer.from, nodes, aheadMs: Number.isNaN(theirMs) ? 0 : Math.round(theirMs - ourMs) };
  });
}
