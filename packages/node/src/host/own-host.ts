/** Lets the first member endorse the host at which a grown ledger now listens. */
import type { ApiHandlers } from "./api/api-server.js";
import type { DataDir } from "./directory/data-dir.js";
import { ownBallot, until } from "./own-ballot.js";
import type { RunningNode } from "./running-node.js";

const WAIT_MS_MAX = 5_000;

/**
 * No client trusts the node at a new host, so nobody else could bring it that vote. If the vote
 * does not suffice, the node keeps its `unendorsedHost`.
 */
export async function endorseOwnHost(node: RunningNode, dataDir: DataDir, api: ApiHandlers): Promise<void> {
  const { nodeId, unendorsedHost: host } = node;
  const cast = host === undefined ? undefined : await ownBallot(node, dataDir, api);
  if (host === undefined || cast === undefined) return;
  await until(node, WAIT_MS_MAX, () => node.state().nodes.some(({ apiAddress }) => apiAddress === node.apiAddress));
  const status = await cast({ type: "trust-node", nodeId, host });
  if (status < 300) await until(node, WAIT_MS_MAX, () => node.unendorsedHost === undefined);
}
