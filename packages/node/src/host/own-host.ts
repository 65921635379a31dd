/** Lets the first member endorse the host at which a grown ledger now listens. */
import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import { utf8 } from "@sealane/wire";
import type { ApiHandlers } from "./api/api-server.js";
import type { DataDir } from "./directory/data-dir.js";
import type { RunningNode } from "./running-node.js";
import { signedBallot } from "./vote.js";

const WAIT_MS_MAX = 5_000;
const PAUSE_MS = 20;

/**
 * No client trusts the node at a new host, so nobody else could bring it that vote. If the vote
 * does not suffice, the node keeps its `unendorsedHost`.
 */
export async function endorseOwnHost(node: RunningNode, dataDir: DataDir, api: ApiHandlers): Promise<void> {
  const { nodeId, unendorsedHost: host, serviceCertificate = "" } = node;
  const memberKey = await dataDir.keyFiles?.readMemberKey("member0");
  if (host === undefined || memberKey === undefined) return;
  const untilMs = performance.now() + WAIT_MS_MAX;
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds() && performance.now() < untilMs) await delay(PAUSE_MS);
  };
  await until(() => node.state().nodes.some(({ apiAddress }) => apiAddress === node.apiAddress));
  const body = utf8(JSON.stringify(signedBallot(serviceCertificate, memberKey, { type: "trust-node", nodeId, host })));
  const request = { method: "POST", path: "/governance/ballots", headers: {}, body };
  const { status } = await api.handleRequest(request, new AbortController().signal);
  if (status < 300) await until(() => node.unendorsedHost === undefined);
}
