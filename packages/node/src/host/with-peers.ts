/** What only a node with peers does. An embedded ledger is alone, so it does not load this. */
import { snapshotEndpoint } from "./api/snapshot-endpoint.js";
import { announceAddresses } from "./joining/announce-addresses.js";
import { watchForFirstRelease } from "./joining/first-release.js";
import { pastEndpoint } from "./past/past-endpoint.js";
import { askAgain, becomeTrusted } from "./start/join.js";
import { fetchAhead, resumeAhead } from "./start/skip-ahead.js";

export const withPeers = {
  announceAddresses,
  askAgain,
  becomeTrusted,
  fetchAhead,
  pastEndpoint,
  resumeAhead,
  snapshotEndpoint,
  watchForFirstRelease,
};
export type WithPeers = typeof withPeers;
