/** What only a node with peers does. An embedded ledger is alone, so it does not load this. */
import { announceAddresses } from "./joining/announce-addresses.js";
import { watchForFirstRelease } from "./joining/first-release.js";
import { askAgain, becomeTrusted } from "./start/join.js";
import { fetchAhead, resumeAhead } from "./start/skip-ahead.js";

export const withPeers = { announceAddresses, askAgain, becomeTrusted, fetchAhead, resumeAhead, watchForFirstRelease };
export type WithPeers = typeof withPeers;
