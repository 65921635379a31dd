/** What the log asks of the host, and the events with which it tells the rest of the core. */
import type { Output as ReplicaOutput } from "@sealane/consensus";
import type { LedgerEntry } from "@sealane/ledger/append";
import type { NodeId, Seqno, TxId } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import type { Outputs } from "../../base/outputs.js";
import type { Formats } from "../../base/tables.js";
import type { KeptSecret } from "../state/known-secrets.js";
import type { HardState } from "../state/replay.js";

/** Tasks for the host's storage, which carries them out in this order. */
export type StorageOutput =
  | { readonly type: "append"; readonly entries: readonly LedgerEntry[] }
  /** Remove all entries after `to`. */
  | { readonly type: "truncate"; readonly to: Seqno }
  /**
   * Keep these ledger secrets as safe as the node's key. The list is complete. It must be durable
   * before any entry that follows it.
   */
  | { readonly type: "secrets"; readonly secrets: readonly KeptSecret[] }
  /** Make everything so far durable, and this hard state if given. Then hand in `persisted`. */
  | { readonly type: "persist"; readonly token: number; readonly hardState?: HardState }
  /**
   * Entries up to `seqno` are committed. If `reconfigures` is set, a reconfiguration is among them:
   * store the commit seqno at once. A node that forgot it in a restart would also need votes from
   * the previous configuration. Too many of those nodes may be gone by then. It is also set for a
   * new service key: a node that forgot two of them would show a certificate that nobody knows.
   */
  | { readonly type: "commit"; readonly seqno: Seqno; readonly reconfigures: boolean };

/**
 * Note in the node's directory that it needs a release that knows these formats. Do that before the
 * next `persisted`. Then hand in `bound`.
 */
export interface BindOutput {
  readonly type: "bind";
  readonly needs: Formats;
}

/**
 * The service has issued a new certificate for this node, or for itself. Keep them, and show them
 * to clients. All are DER.
 */
export interface CertificateOutput {
  readonly type: "certificate";
  readonly certificate: Uint8Array;
  readonly serviceCertificate: Uint8Array;
  /** Shown after `certificate`, for clients that know only the previous service certificate. */
  readonly introduction?: Uint8Array;
  /** That previous certificate, for clients that know only its fingerprint. */
  readonly introducer?: Uint8Array | undefined;
}

export type SnapshotOutput =
  /**
   * Append these bytes to the file of the snapshot at `seqno`, then hand in `snapshot-stored`. The
   * first piece creates the file.
   */
  | { readonly type: "snapshot-piece"; readonly seqno: Seqno; readonly bytes: Uint8Array }
  /** Nobody needs this snapshot. Remove its file. */
  | { readonly type: "snapshot-dropped"; readonly seqno: Seqno };

/** Where the results of the log go. */
export interface LogListeners {
  readonly outputs: Outputs<StorageOutput | BindOutput | CertificateOutput | SnapshotOutput>;
  /** Must not enter the log before the current call to it has returned. */
  readonly tell: (event: LogEvent) => void;
}

export type LogEvent =
  | { readonly type: "commit"; readonly seqno: Seqno }
  | { readonly type: "send"; readonly to: NodeId; readonly message: ConsensusMessage }
  /**
   * Entries after `to` were rolled back. `signedTo` is the last signature that the log held before.
   * Other nodes may hold the entries that it covers, so these may still commit.
   */
  | { readonly type: "rolled-back"; readonly to: Seqno; readonly signedTo: Seqno }
  /** The role, the view or the primary has changed. */
  | { readonly type: "role" }
  /** The node records, or the set of nodes that replicate, may have changed. */
  | { readonly type: "membership" }
  /** The evidence of the snapshot at `seqno` is committed. Its receipt will complete the file. */
  | { readonly type: "snapshot-proven"; readonly seqno: Seqno; readonly evidence: TxId }
  | Extract<ReplicaOutput, { type: "load" | "read-ready" | "read-refused" | "cleanup-retired" }>;
