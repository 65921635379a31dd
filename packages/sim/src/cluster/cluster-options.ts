/** The options of a simulated service. */

import type { CryptoSuite } from "@sealane/crypto";
import type { App, CoreConfig, Voting } from "@sealane/node/core";
import type { NetworkFaults } from "@sealane/transport";
import { ANY, type Known } from "@sealane/wire/internal";
import type { NodeObserver } from "./node-observer.js";
import type { WorkCosts } from "./processor.js";
import type { Program } from "./simulated-node.js";

export interface ClusterOptions {
  /**
   * A 32-bit unsigned integer. The same seed gives the same run, down to every byte on the network,
   * if the suite always makes the same signature for the same input.
   */
  readonly seed: number;
  /** Default: a fast suite that protects nothing. */
  readonly suite?: CryptoSuite;
  /** The member has a share of the ledger secrets, so that it can open a backup. Default: false. */
  readonly shares?: boolean;
  /**
   * Nodes fetch the entries before their snapshots, and read from their archives and from each
   * other, as real nodes do. With false, each node reads only its own disk. Default: true.
   */
  readonly wholePast?: boolean;
  readonly app?: App;
  /** The number of entries from one snapshot to the next. Default: nodes take no snapshots. */
  readonly snapshotEvery?: number;
  /**
   * Nodes keep this much of their state in memory, and the rest in a page file with checkpoints. A
   * few pages of 4 KiB make them use it all the time. Default: all of it stays in memory.
   */
  readonly cacheBytes?: number;
  /** Virtual time, like all times here. Default 1,000. */
  readonly electionTimeoutMs?: number;
  /** Default 100. */
  readonly heartbeatMs?: number;
  /** Default 3,000. */
  readonly commitTimeoutMs?: number;
  /** All nodes follow these rules. The defaults are those of a real node. */
  readonly voting?: Voting;
  /**
   * Gives a node settings of its own, which replace those of the cluster.
   * @param number - Counts the nodes from 0, in the order in which they are created.
   */
  readonly settingsOf?: (number: number) => NodeSettings;
  /**
   * What nodes run before an upgrade. They start with it, and so do some of the joiners. Faults of
   * the kind `upgrade` install `app` and the release of this package, or go back.
   */
  readonly before?: Program;
  /** How long all nodes know new formats before the service uses them. Default: one hour. */
  readonly upgradeAfterMs?: number;
  /** How long a node is silent before a spare takes its place. Default: five minutes. */
  readonly replaceAfterMs?: number;
  /**
   * The service is attested, and its member allows returns. A node whose process ends comes back as
   * a new one. Faults end only as many processes as a majority can spare.
   */
  readonly attested?: boolean;
  /** The curve of the service and its nodes. Default: P-384. */
  readonly curve?: "P-256" | "P-384";
  /** With false, the cores output no events, like those of a node without an observer. */
  readonly hasEvents?: boolean;
  /** What work costs a node in virtual time. Default: nothing. */
  readonly costs?: WorkCosts;
  readonly observer?: NodeObserver;
  /** The network without faults. Default: every frame takes 1 ms. */
  readonly network?: Partial<NetworkFaults>;
}

export const OF_CLUSTER: Known<ClusterOptions> = {
  ...{ seed: ANY, suite: ANY, shares: ANY, wholePast: ANY, app: ANY, snapshotEvery: ANY, cacheBytes: ANY },
  ...{ electionTimeoutMs: ANY, heartbeatMs: ANY, commitTimeoutMs: ANY, voting: ANY, settingsOf: ANY },
  ...{ before: ANY, upgradeAfterMs: ANY, replaceAfterMs: ANY, attested: ANY, curve: ANY, hasEvents: ANY },
  ...{ costs: ANY, observer: ANY, network: ANY },
};

export interface NodeSettings extends Pick<CoreConfig, "readLease" | "tokens" | "answersBytesMax"> {
  readonly electionTimeoutMs?: number;
}
