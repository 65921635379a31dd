/**
 * Entry point `@sealane/node/defaults`: what a node uses where its options say nothing. It imports
 * nothing, so a command can show these values without loading the node.
 */
export const NODE_DEFAULTS = {
  /** For a local network. A backup waits from half of this to all of it. */
  electionTimeoutMs: 1_500,
  heartbeatMs: 100,
  commitTimeoutMs: 3_000,
  snapshotEvery: 10_000,
  /** Long enough to see how a new release works under load. */
  upgradeAfterMs: 3_600_000,
  /** Longer than a machine needs to start again. CockroachDB waits as long for a silent node. */
  replaceAfterMs: 300_000,
  scrubEveryMs: 7 * 24 * 3_600_000,
};

/** A backup may wait only half of the election timeout. A replica demands the same number. */
export const HEARTBEATS_PER_ELECTION_MIN = 3;

/**
 * The flag of V8 with which the command runs a node. V8 counts buffers towards the growth of its
 * heap, but chooses the allowed growth without them. Under long values it would therefore collect
 * the whole heap several times a second. `startNode` leaves the flags of its process alone.
 */
export const NODE_V8_FLAG = "--heap-growing-percent=60";

/** CCF's election timeout, and the default of releases 0.1.0 and 0.2.0. */
const PATIENT_MS = 5_000;

/**
 * The timeouts of a node whose options name no election timeout.
 *
 * The election timeout grows with the heartbeat. With a lease it is that of earlier releases,
 * because their primaries assume that a backup refuses votes for as long as they would.
 */
export function defaultTimeouts(
  heartbeatMs: number,
  hasLease = false,
): { electionTimeoutMs: number; patienceMs: number } {
  const scaledMs = NODE_DEFAULTS.electionTimeoutMs * Math.max(1, heartbeatMs / NODE_DEFAULTS.heartbeatMs);
  return {
    electionTimeoutMs: hasLease ? PATIENT_MS : Math.min(Math.round(scaledMs), PATIENT_MS),
    patienceMs: PATIENT_MS,
  };
}
