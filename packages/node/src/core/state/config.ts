/** The configuration of a node's log and channels. */
import type { Claims, Quote, QuoteVerifier } from "@sealane/attestation/policy";
import type { KeyPair } from "@sealane/crypto";
import type { View } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import type { ServiceKeys, ShareHolding } from "./identity.js";
import type { LogKeys } from "./log-state.js";
import type { Replay } from "./replay.js";

export interface LogConfig extends LogKeys, Voting {
  readonly keyPair: KeyPair;
  /** This node's certificate (DER), endorsed by the service. */
  readonly certificate: Uint8Array;
  readonly service: ServiceKeys;
  /** Where other nodes find this node: `host:port`. */
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly start: Start;
  readonly timing: Timing;
  readonly signing: SigningLimits;
  /**
   * The least number of entries between two snapshots. Default: no snapshots. All nodes need the
   * same number: a node keeps only snapshots that equal the primary's.
   */
  readonly snapshotEvery?: number;
  /** Given on the nodes of an attested service, and on no others. */
  readonly attested?: Attested;
  /** The node of an embedded ledger, which is the only one of its service. */
  readonly isEmbedded?: boolean;
}

/** What a node proves about itself, and how it checks what others prove. */
export interface Attested {
  /** Binds the key of this node. */
  readonly quote: Quote;
  /** What that quote says. */
  readonly claims: Claims;
  readonly verifyQuote: QuoteVerifier;
}

/** How this node starts. */
export type Start =
  /** It founds a service. */
  | ({ readonly type: "new" } & ShareHolding)
  /**
   * It joins a service that trusts it. The answer to its request to join gave the nodes and the
   * view.
   */
  | { readonly type: "join"; readonly nodes: readonly NetworkNode[]; readonly view?: View }
  /** It returns with its data. `replay` has read every entry of its ledger. */
  | { readonly type: "resume"; readonly replay: Replay; readonly nodes: readonly NetworkNode[] }
  /**
   * It continues the service alone, because a majority of the nodes is lost for good. The service
   * gets the new identity in `CoreConfig.service`. Entries up to the last signature that this node
   * holds count as committed; later entries are dropped. If the ledger comes from a backup, this
   * node is new, and the ledger does not name it.
   */
  | { readonly type: "recover"; readonly replay: Replay; readonly fromBackup?: true };

/** All times are in ms. */
export interface Timing {
  /** CCF's default is 5,000. */
  readonly electionTimeoutMs: number;
  /**
   * The unit of the waits that gain nothing from being short: for a majority's answers, a transfer,
   * a joiner, and idle channels. Default: the election timeout.
   */
  readonly patienceMs?: number;
  /** CCF's default is 100. */
  readonly heartbeatMs: number;
  /** How long a request waits for its commit, or for the primary's answer. */
  readonly commitTimeoutMs: number;
}

export function patienceOf({ electionTimeoutMs, patienceMs = electionTimeoutMs }: Timing): number {
  return patienceMs;
}

/** Rules for elections. They work best if all nodes of a service have the same. */
export interface Voting {
  /**
   * A node asks for pre-votes before it campaigns (docs/spec/consensus.md §9.3). So a node that
   * was cut off cannot depose the primary when it returns. Default: true. CCF's default is false.
   */
  readonly preVote?: boolean;
  /**
   * A node refuses pre-votes while it hears a live primary. So a node that only some others can
   * reach cannot depose a primary that a majority hears. Without pre-votes this has no effect.
   * Default: true, as in etcd. CCF has no such rule.
   */
  readonly leaderStickiness?: boolean;
  /**
   * The primary answers linearizable reads without asking the other nodes, while a majority refuses
   * to elect another primary. Only nodes with this option refuse, and each tells the primary for
   * how long. Default: the primary asks a majority.
   *
   * `clockDriftMax` is a fraction in [0, 1): how much faster or slower than true time a clock may
   * run. If a clock drifts more, or stops while its machine sleeps or is moved, reads can be stale.
   * With a lease the primary's role cannot be handed over, and removing the primary takes up to one
   * election timeout longer (docs/spec/consensus.md §7.6).
   */
  readonly readLease?: { readonly clockDriftMax: number };
}

/** When the primary must sign the log (`SigningPolicy`). */
export interface SigningLimits {
  /** It signs after this many unsigned entries. CCF's default is 5,000. */
  readonly entriesMax: number;
  /** It signs this long after the first unsigned entry, in ms. CCF's default is 1,000. */
  readonly delayMsMax: number;
  /** It signs only at these two limits, as CCF does, and never earlier. */
  readonly fixed: boolean;
}

export const SIGNING_DEFAULTS: SigningLimits = { entriesMax: 5_000, delayMsMax: 1_000, fixed: false };
