/**
 * What only a node with peers does. An embedded ledger is alone, so it does not load this.
 * It loads the two kinds of repair when it needs them.
 */
import { snapshotEndpoint } from "./api/snapshot-endpoint.js";
import { announceAddresses } from "./joining/announce-addresses.js";
import { watchForFirstRelease } from "./joining/first-release.js";
import { nodeAccess } from "./repair/node-access.js";
import { Repairer } from "./repair/repairer.js";
import type { Site } from "./start/beginning.js";
import { askAgain, becomeTrusted } from "./start/join.js";
import { otherNodes } from "./start/other-nodes.js";
import { readRepaired } from "./start/repair.js";
import { fetchAhead, resumeAhead } from "./start/skip-ahead.js";

export const withPeers = {
  announceAddresses,
  askAgain,
  becomeTrusted,
  fetchAhead,
  nodeAccess,
  otherNodes,
  Repairer,
  readRepaired,
  resumeAhead,
  snapshotEndpoint,
  watchForFirstRelease,
};
export type WithPeers = typeof withPeers;

/** An embedded ledger has no `peers`. */
export type SiteWithPeers = Site & { readonly peers?: WithPeers };
