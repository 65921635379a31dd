/** Asks another node which nodes the service has, and what time it is. */
import { parseCertificate } from "@sealane/crypto";
import type { NodeId } from "@sealane/wire";
import { type NetworkNode, parseNetworkState } from "@sealane/wire/api";
import { nodeIdOf } from "../../core/state/identity.js";
import type { Asker } from "./node-client.js";

const HALF_A_SECOND_MS = 500;

interface AskedNetwork {
  /** The node that answered. TLS has proven its key. Undefined if the runtime does not show it. */
  readonly from: NodeId | undefined;
  readonly nodes: readonly NetworkNode[];
  /** How far the other node's clock is ahead of ours, give or take a second. */
  readonly aheadMs: number;
}

/** @returns undefined if there is no valid answer. The caller can ask again later. */
export async function askNetwork(url: string, asker: Asker): Promise<AskedNetwork | undefined> {
  // An embedded ledger has no other node to ask, so its start does without this module.
  const { accepted, askNode, environmentOf } = await import("./node-client.js");
  const what = `ask ${url} for its time and the nodes that it knows`;
  const { clock, suite } = environmentOf(asker);
  const askedMs = clock.timeOfDayMs();
  return askNode(url, asker, { path: "/node/network", what }, (answer) => {
    const ourMs = (askedMs + clock.timeOfDayMs()) / 2;
    const theirMs = Date.parse(answer.date ?? "") + HALF_A_SECOND_MS; // it names whole seconds
    const { nodes } = parseNetworkState(accepted(answer));
    const from = answer.certificate && nodeIdOf(suite, parseCertificate(suite, answer.certificate).publicKey);
    return { from, nodes, aheadMs: Number.isNaN(theirMs) ? 0 : Math.round(theirMs - ourMs) };
  });
}

/** The URLs of the trusted nodes, without that of `nodeId`. */
export function otherUrls({ nodeId, nodes }: { nodeId?: NodeId; nodes: readonly NetworkNode[] }): string[] {
  return nodes.flatMap((node) => (node.status === "trusted" && node.id !== nodeId ? `https://${node.apiAddress}` : []));
}
