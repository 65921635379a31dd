/**
 * Numbers for the operator of one node. They stay in its process, because clients of an earlier
 * release would refuse new fields in `GET /node/state`.
 */
import type { CacheState } from "@sealane/kv/internal";
import type { NodeId } from "@sealane/wire";
import type { PastState } from "@sealane/wire/api";

export interface Vitals {
  readonly queues: readonly QueueState[];
  /**
   * On the primary: how many entries each other node has not confirmed. For a node that has never
   * answered it, only the entries since the election count. Empty elsewhere.
   */
  readonly behind: ReadonlyMap<NodeId, number>;
  /** On a backup: the last seqno that its primary has lately called committed, or 0. */
  readonly primaryCommit?: number;
  /**
   * How far this machine's clock is ahead of the median of all nodes' clocks, give or take a
   * second. Undefined while the node compares them.
   */
  readonly clockAheadMs: number | undefined;
  /**
   * How far the ledger's time is ahead of the clocks. It is negative while the ledger is held back,
   * because nothing confirms the time that this machine's clock shows.
   */
  readonly ledgerAheadMs?: number;
  /** Which node holds which entries, as `GET /node/past` says it. */
  readonly past?: PastState;
  /** The pages of the state. A node without a page file keeps all in memory, and has no numbers. */
  readonly cache?: CacheState;
  /** Whether it knows of a damaged file, or has found an index that keeps moving. */
  readonly hasScrubFailed?: boolean;
}

/** Something that a busy service can fill. docs/spec/bounds.md says what happens then. */
export interface QueueState {
  /** A short name in snake_case. It says so if the numbers are bytes. */
  readonly name: string;
  readonly length: number;
  readonly limit: number;
}
