/**
 * Entry point `@sealane/node/defaults`: what a node uses where its options say nothing. It imports
 * nothing, so a command can show these values without loading the node.
 */
export const NODE_DEFAULTS = {
  electionTimeoutMs: 5_000,
  heartbeatMs: 100,
  commitTimeoutMs: 3_000,
  snapshotEvery: 10_000,
  /** Long enough to see how a new release works under load. */
  upgradeAfterMs: 3_600_000,
  /** Longer than a machine needs to start again. CockroachDB waits as long for a silent node. */
  replaceAfterMs: 300_000,
};
