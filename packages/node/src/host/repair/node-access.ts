/** How a node that runs reads from the other nodes, and lets them read. */
import type { NodeState } from "@sealane/wire/api";
import type { NodeCore } from "../../core/node-core.js";
import type { Asker } from "../joining/node-client.js";
import type { HeldFiles, PastSite } from "../past/held-files.js";
import { PastClient } from "../past/past-client.js";
import { pastEndpoint } from "../past/past-endpoint.js";
import { isListed, sentEntries } from "../past/sent-entries.js";
import { nodeCopies } from "../repair/node-copies.js";
import type { Keyring } from "../shared/keyring.js";

export interface AccessHost {
  readonly asker: Asker;
  readonly core: Pick<NodeCore, "isTrustedNode">;
  readonly keyring: Keyring;
  readonly state: NodeState;
}

export type NodeAccess = ReturnType<typeof nodeAccess>;

export function nodeAccess({ dataDir, problems }: PastSite, host: AccessHost, files: HeldFiles) {
  const { suite, clock } = dataDir.environment;
  const client = new PastClient(() => host.asker);
  const sent = sentEntries(dataDir, () => host.keyring, files);
  // A log with a gap may end before the other nodes have joined.
  const isTrustedNode = (certificate: Uint8Array | undefined): boolean =>
    host.core.isTrustedNode(certificate) ||
    (host.state.gap === true && isListed(suite, host.keyring.nodes, certificate));
  const endpoint = pastEndpoint(sent, { isTrustedNode }, problems, clock);
  return { client, endpoint, salvaged: sent.salvaged, nodesAt: nodeCopies(client) };
}
