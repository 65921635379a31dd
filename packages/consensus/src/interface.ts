/**
 * The types of everything that goes into a `Replica` and comes out of it. The core does not hold
 * the bytes of entries. Its `Entry` says only what consensus must know, and the owner's own entries
 * may contain more.
 */
import type { NodeId, Seqno, TxId, View } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";

/** One log entry as consensus sees it (docs/spec/consensus.md §5). */
export interface Entry {
  readonly seqno: Seqno;
  readonly view: View;
  /** Only signature entries can be committed, together with all entries before them. */
  readonly isSignature: boolean;
  /** Size in the ledger, which decides how many entries fit into one message. */
  readonly bytes: number;
  /** Set on a reconfiguration: all nodes of the new configuration, at least one. */
  readonly configuration?: readonly NodeId[] | undefined;
  /**
   * Set on the second entry of a removal: the nodes that may be switched off once this entry is
   * committed.
   */
  readonly retired?: readonly NodeId[] | undefined;
  /**
   * Set on the second entry of a removal: the nodes that stay as learners. A later configuration
   * may contain them again.
   */
  readonly spares?: readonly NodeId[] | undefined;
}

/** The nodes that the reconfiguration entry at `seqno` named. */
export interface Configuration {
  readonly seqno: Seqno;
  readonly nodes: readonly NodeId[];
}

/** The first entry of a view. */
export interface ViewStart {
  readonly view: View;
  readonly seqno: Seqno;
}

/** What a node must remember across a restart, besides its log. Store all of its fields. */
export interface HardState {
  readonly view: View;
  /** Who got this node's vote in `view`. */
  readonly votedFor: NodeId | undefined;
  /** The commit that has ended the last configuration. A restart does not wait for that one. */
  readonly commitSeqno?: Seqno;
  /**
   * The last signature that this node has stored while a reconfiguration was not committed. If the
   * disk loses it, `replayLog` names it in the gap.
   */
  readonly reconfiguredBy?: TxId;
  /**
   * For how long this node may have promised to refuse votes (`readLease`). After a restart it
   * refuses them for this long, whatever its options are then. Default 0.
   */
  readonly promisedMs?: number;
  /**
   * The owner sets this before a restart, if its disk may have lost durable entries. It must be
   * durable before the owner cuts its log. The replica ends it with a hard state that has none.
   */
  readonly gap?: Gap;
}

/**
 * A node may have acknowledged entries that it now lacks (docs/spec/consensus.md §9.11). It cannot
 * know the highest seqno among them. After a second loss, keep the later value of each field.
 */
export interface Gap {
  /** The view of the node when it found the loss. No lost entry has a later one. */
  readonly view: View;
  /**
   * The last signature that the node is known to lack: it once held that signature, or knows that
   * it is committed. It is 0.0 if the node knows of none, as after a write that may only be torn.
   */
  readonly had: TxId;
}

/**
 * A backup has heard this round of this view. For at least `forMs` of true time after that, it
 * helps no other node to become primary.
 */
export interface LeasePromise {
  readonly view: View;
  readonly round: number;
  readonly forMs: number;
}

export type Role = "none" | "backup" | "pre-vote-candidate" | "candidate" | "primary";

/**
 * How far the removal of a node has come: its entry is in the log, is signed, is committed, and
 * finally the second entry is committed too (docs/spec/consensus.md §11.1).
 */
export type RetirementPhase = "ordered" | "signed" | "completed" | "retired-committed";

/**
 * `ephemeral`: nothing waits for a disk, and a node that stops must come back with a new id. This
 * is CCF's rule. `durable`: a node stores what a message says before it sends the message, so it
 * may restart with the same id.
 */
export type Durability = "ephemeral" | "durable";

/** Why a read was refused. Ask again, or ask the new primary. */
export type ReadRefusal = "not-primary" | "primary-changed" | "too-many";

/**
 * How a transfer of the primary's role ended. `completed`: the target is primary.
 * `another-elected`: another node is. `timed-out`: nothing changed within `patienceMs`. With
 * any other outcome the transfer did not begin.
 */
export type TransferOutcome =
  | "completed"
  | "another-elected"
  | "timed-out"
  | "not-primary"
  | "is-primary"
  | "not-a-member"
  | "in-progress"
  | "lease";

/** What a restarted replica must know. `replayLog` computes it from the stored entries. */
export interface RestoredState {
  readonly hardState: HardState;
  readonly viewHistory: readonly ViewStart[];
  readonly lastSeqno: Seqno;
  /** 0 or the seqno of a signature. It may be lower than what was committed, but never higher. */
  readonly commitSeqno: Seqno;
  /** Signatures above `commitSeqno`, in ascending order. */
  readonly signatures: readonly Seqno[];
  /** The configuration in force at `commitSeqno`, then all later ones, in ascending order. */
  readonly configurations: readonly Configuration[];
  /** Nodes whose removal is committed, but not yet its second entry. */
  readonly removed?: readonly NodeId[];
  /** Second entries of removals above `commitSeqno`, in ascending order. */
  readonly secondEntries?: readonly SecondEntry[];
  /** Set if this node was removed for good, and that is committed. */
  readonly isRetired?: true;
  /** Sizes of the last entries, oldest first, up to `lastSeqno`. Other sizes are unknown. */
  readonly entryBytes?: readonly number[];
}

/** The second entry of one or more removals. */
export interface SecondEntry {
  readonly seqno: Seqno;
  /** These nodes may be switched off once the entry is committed. */
  readonly retired: readonly NodeId[];
  /** These nodes stay as learners. */
  readonly spares: readonly NodeId[];
}

export interface ReplicaOptions<E extends Entry = Entry> {
  readonly id: NodeId;
  /**
   * Returns a uniformly random integer from 0 to `max`, both included. The election timer uses it.
   * A replica that starts with a gap also draws a nonce of 32 bits.
   */
  readonly random: (max: number) => number;
  /** Default `durable`. */
  readonly durability?: Durability;
  /** Default 5,000 ms. A backup waits for a random time between half of it and all of it. */
  readonly electionTimeoutMs?: number;
  /** Default 100 ms. It may be at most a third of the election timeout. */
  readonly heartbeatMs?: number;
  /**
   * How long a primary waits for answers from a majority, and for the end of a transfer. Both wait
   * for the disks of other nodes. Default: the election timeout.
   */
  readonly patienceMs?: number;
  /**
   * Whether the timeouts ignore time in which this node did not run. The replica then asks for a
   * tick at least every two heartbeats, and a longer gap between two inputs counts as two
   * heartbeats. Leases always count all time. Default true.
   */
  readonly skipsStalls?: boolean;
  /** Whether this node asks for pre-votes before an election. Default true. */
  readonly preVote?: boolean;
  /**
   * Whether this node refuses pre-votes while it hears from a primary. Otherwise a node that only
   * some others can reach may depose a primary that works. Default true.
   */
  readonly leaderStickiness?: boolean;
  /**
   * Sends new entries with each `flush` input, in messages of up to `messageBytesMax`. Default
   * true. In CCF they leave with the next heartbeat, or when there are 20,000 bytes of them.
   */
  readonly eagerSend?: boolean;
  /**
   * Whether a primary sends removed nodes one more message, with the commit that retires them.
   * Default true. In CCF a removed node may never learn that it is retired.
   */
  readonly tellRetired?: boolean;
  /** `atCapacity` is true from this many uncommitted entries on. Default 10,000. 0: no limit. */
  readonly uncommittedMax?: number;
  /** The most bytes of entries in one message. A larger entry travels alone. Default 256 KiB. */
  readonly messageBytesMax?: number;
  /**
   * The most bytes of entries sent to a peer but not acknowledged. Default 8 MiB. With a finite
   * limit, a primary also probes after a refusal, so that it repeats no entry needlessly.
   */
  readonly inFlightBytesMax?: number;
  /**
   * Whether the owner can attach this entry, and all later ones, to a message at once. The owner
   * must first carry out all outputs so far. For other entries the replica outputs `load`, and also
   * for old entries whose sizes it has forgotten.
   *
   * Without this option, a peer that lags by more than 64 MiB gets one message that names all the
   * older entries. The owner must cut that message to a size that fits, by lowering its `seqno`.
   */
  readonly isInMemory?: (seqno: Seqno) => boolean;
  /**
   * Answers reads without a message to the peers, while no other node can become primary. Default
   * off. A node with this option refuses votes for half an election timeout after it has heard from
   * the primary.
   *
   * A primary relies only on what its peers have told it, so nodes may have different options. The
   * owner carries `Replica.promise` of each backup to the primary's input `promise`.
   *
   * `clockDriftMax` limits how much faster or slower than true time a clock may run. It is a
   * fraction, at least 0 and below 1: for 1 %, pass 0.01. `clockStepMs` is the resolution of
   * `nowMs`, default 0. The clock must not stop while the process is suspended, and `nowMs` must be
   * read just before each `handle`.
   */
  readonly readLease?: {
    readonly clockDriftMax: number;
    readonly clockStepMs?: number;
  };
  /**
   * Lets the owner refuse an entry that another node sent, before it is appended. The owner must
   * first carry out all outputs so far. If it returns false, the replica drops its unsigned entries
   * and asks for them again. If it returns true, an `append` output follows. Default: accept all.
   */
  readonly take?: (entry: E, from: NodeId) => boolean;
  /** The state of a node that restarts. */
  readonly restored?: RestoredState;
  /** The owner's monotonic clock. Default: the time of the first input. */
  readonly nowMs?: number;
}

/** `E` is the type of the owner's entries. */
export type Input<E extends Entry = Entry> =
  /** Time has passed. The last `wait` output says when this input is due at the latest. */
  | { readonly type: "tick" }
  /**
   * A message from an authenticated node. For append-entries, `entries` starts after `prevSeqno`
   * and ends before the first entry that could not be decoded.
   */
  | {
      readonly type: "message";
      readonly from: NodeId;
      readonly message: ConsensusMessage;
      readonly entries?: readonly E[];
    }
  /**
   * New entries that the primary's owner has put into its ledger. To refuse them, the replica
   * outputs `rollback`.
   */
  | { readonly type: "replicate"; readonly view: View; readonly entries: readonly E[] }
  /**
   * The owner has handled all input so far. With `eagerSend`, the replica now sends new entries.
   */
  | { readonly type: "flush" }
  /** Everything up to the `persist` output with this token is durable. */
  | { readonly type: "persisted"; readonly token: number }
  /**
   * The answer to the `load` output with this token: the size of each entry that was read, from
   * `from` on. It is empty if reading has failed. Keep the entries until the outputs of this input
   * are carried out, because its `send` outputs name them.
   */
  | { readonly type: "loaded"; readonly token: number; readonly from: Seqno; readonly entryBytes: readonly number[] }
  /**
   * Become the primary of a new or recovered service. This is allowed only if `mayStart` is true
   * and there is certainly no other primary.
   */
  | { readonly type: "start" }
  /** Become a backup that starts from the snapshot at `seqno`, or from nothing if that is 0. */
  | {
      readonly type: "join";
      readonly seqno: Seqno;
      readonly view: View;
      readonly viewHistory: readonly ViewStart[];
      readonly configurations?: readonly Configuration[];
    }
  /**
   * Asks what a linearizable read must see. The answer is `read-ready` or `read-refused` with the
   * same token. It may take any time, so the owner sets a deadline.
   */
  | { readonly type: "read"; readonly token: number }
  /** What `Replica.promise` of an authenticated node says. It may be lost, delayed or repeated. */
  | { readonly type: "promise"; readonly from: NodeId; readonly promise: LeasePromise }
  /**
   * Send the log to these nodes too, so that they catch up before a reconfiguration adds them. They
   * count in no quorum. Each input replaces the list.
   */
  | { readonly type: "learners"; readonly nodes: readonly NodeId[] }
  /**
   * The process of this node seems to have ended: its connections have closed, and its address
   * refuses new ones. If it is the primary, this replica asks for pre-votes without waiting for the
   * timeout. It needs `preVote` and `leaderStickiness`, which make a false report harmless.
   */
  | { readonly type: "peer-down"; readonly node: NodeId }
  /** Hand the role of primary to this voter. The output `transfer` says how it ended. */
  | { readonly type: "transfer"; readonly to: NodeId }
  /**
   * Ask the peer that holds the most entries to stand for election at once. Unlike `transfer`, this
   * waits for nothing and reports nothing, so unsigned entries may be lost. It has an effect only
   * on a primary without `readLease`.
   */
  | { readonly type: "nominate" }
  /** Allow elections before this node is a signed voter. For tests. */
  | { readonly type: "start-ticking" };

/** Outputs must be carried out in the order in which they are polled. */
export type Output<E extends Entry = Entry> =
  /** Backup: store these entries, which came with a message. Apply them only after `commit`. */
  | { readonly type: "append"; readonly entries: readonly E[] }
  /** Remove all entries after `to` from ledger, store and disk. */
  | { readonly type: "rollback"; readonly to: Seqno }
  /**
   * Make durable what was appended and rolled back so far, and after that `hardState` if it is
   * given. Then pass the token to the input `persisted`. A token also confirms all earlier ones.
   */
  | { readonly type: "persist"; readonly token: number; readonly hardState?: HardState }
  /** All entries up to `seqno` are committed. */
  | { readonly type: "commit"; readonly seqno: Seqno }
  /** The role, the view or the primary has changed. */
  | { readonly type: "role"; readonly role: Role; readonly view: View; readonly primary: NodeId | undefined }
  /** Primary: write the second entry of the removal of these nodes. Each new primary asks again. */
  | { readonly type: "cleanup-retired"; readonly nodes: readonly NodeId[] }
  /** All nodes that this one exchanges messages with, in ascending order. */
  | { readonly type: "peers"; readonly nodes: readonly NodeId[] }
  /**
   * Send a message. Attach the entries from `prevSeqno + 1` to `seqno` to append-entries. Drop it
   * only if one of them was rolled back, or the link is down: the replica counts it as sent.
   */
  | { readonly type: "send"; readonly to: NodeId; readonly message: ConsensusMessage }
  /**
   * Only with `isInMemory`. Read entries for the peer `to`, from `from` to at most `through`: as
   * many as fit into `bytesMax` or fewer, but at least one. Always answer with the input `loaded`.
   */
  | {
      readonly type: "load";
      readonly token: number;
      readonly to: NodeId;
      readonly from: Seqno;
      readonly through: Seqno;
      readonly bytesMax: number;
    }
  /** Answer the read from a committed state that includes `seqno`. */
  | { readonly type: "read-ready"; readonly token: number; readonly seqno: Seqno }
  | { readonly type: "read-refused"; readonly token: number; readonly reason: ReadRefusal }
  | { readonly type: "transfer"; readonly to: NodeId; readonly outcome: TransferOutcome }
  /**
   * A message was ignored because its view is too far ahead. This node may have been away for a
   * long time. If it happens again and again, somebody may have stolen the key of `from`.
   */
  | { readonly type: "view-refused"; readonly from: NodeId; readonly view: View }
  /** The outputs of this input end here. The next `tick` is due at `untilMs`, or never. */
  | { readonly type: "wait"; readonly untilMs: number };
