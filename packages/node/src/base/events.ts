/**
 * What an observer of a node sees. Events hold only what anyone can read on the wire, never a key
 * or a plaintext. Only the paths of requests and the failures of an application say more, and
 * not under SEV-SNP (`host/protected/quiet-events.ts`).
 */

import type { TransferOutcome } from "@sealane/consensus";
import type { LedgerErrorCode } from "@sealane/ledger";
import type { NodeId, Seqno, TxId, View } from "@sealane/wire";
import type { DiskState } from "@sealane/wire/api";
import type { ConsensusMessage, ForwardedHeader } from "@sealane/wire/messages";

export type Direction = "sent" | "received";

export type Role = "primary" | "backup" | "candidate" | "none";

/**
 * Why there is no snapshot.
 * - `storage-failed`: the disk refused it.
 * - `too-large`: the state does not fit into a snapshot.
 * - `differs`: the ledger has another digest for the snapshot at this seqno.
 * - `no-receipt`: the evidence is committed, but no receipt could be made in time.
 */
export type SnapshotProblem = LedgerErrorCode | "differs" | "no-receipt";

export type NodeEvent = { readonly atMs: number } & Happening;

export type Happening =
  | {
      readonly type: "exchange";
      readonly peer: NodeId;
      readonly step: string;
      readonly direction: Direction;
      /** The version of the channel. An init that this node sends has the one that it offers. */
      readonly version?: number;
    }
  | {
      readonly type: "header";
      readonly peer: NodeId;
      readonly direction: Direction;
      readonly kind: string;
      readonly view: View;
      readonly seqno?: Seqno;
      readonly prevSeqno?: Seqno;
      readonly commitSeqno?: Seqno;
      readonly bytes: number;
      readonly entries: number;
    }
  | {
      readonly type: "forwarded";
      readonly peer: NodeId;
      readonly direction: Direction;
      readonly what: ForwardedHeader["type"];
      /** How many calls or replies the record has. */
      readonly count: number;
      /** The size of the whole frame if received, and of the plaintext if sent. */
      readonly bytes: number;
    }
  | { readonly type: "channel"; readonly peer: NodeId; readonly state: string; readonly open: boolean }
  /**
   * This node has refused a message. With the code `release-0.1.0`, it can read none of this peer's
   * messages until the peer is upgraded. With `release-before-0.5.0`, the service has formats that
   * the peer lacks. Each of the two comes once, and further refusals have the channel's own codes.
   */
  | { readonly type: "rejected"; readonly peer: NodeId; readonly code: string }
  | { readonly type: "role"; readonly role: Role; readonly view: View }
  /** The node has no snapshot at `seqno`. It will take another one after more entries. */
  | {
      readonly type: "snapshot-failed";
      readonly seqno: Seqno;
      readonly problem: SnapshotProblem;
      /** For the operator. It may contain file names. */
      readonly message: string;
    }
  /** The node has started without one of its snapshots. */
  | { readonly type: "snapshot-skipped"; readonly name: string; readonly why: string }
  /**
   * The node builds its page file from the ledger, or goes through all of `map` for its indexes.
   * This may take minutes, and loses nothing. Long work repeats the event with its progress.
   */
  | {
      readonly type: "rebuilding";
      readonly why: string;
      readonly map?: string;
      /** How much of `stage` is done, or of all work if there is no stage. */
      readonly percent?: number;
      /** A node loads a snapshot first, and then replays the entries after it. */
      readonly stage?: "snapshot" | "replay";
    }
  /**
   * The node has written a damaged or missing file again. `what` names the file, and `from` says
   * where the good bytes came from, such as "the node at 10.0.0.2:8001".
   */
  | { readonly type: "repaired"; readonly what: string; readonly from: string }
  /** The node was far behind. It continues from a snapshot, and fetches these entries later. */
  | { readonly type: "skipped-ahead"; readonly from: number; readonly to: number }
  /**
   * Work in the background fails, and the node keeps trying. `what` completes the sentence "This
   * node cannot …". Without `why`, the work succeeds again.
   */
  | { readonly type: "problem"; readonly what: string; readonly why: string | undefined }
  /**
   * This node has taken a request of a client. Its answer has the same id. There may be none if the
   * client goes away.
   */
  | {
      readonly type: "asked";
      readonly id: number;
      /** Method and path, as `"GET /records/:key"`. */
      readonly route: string;
      /** The client's header of this name (W3C Trace Context). */
      readonly traceparent?: string;
      readonly tracestate?: string;
      /** The path as the client sent it, without the query. It may contain application data. */
      readonly path?: string;
    }
  /** A client has its answer. `status` is the HTTP status. */
  | { readonly type: "answered"; readonly id: number; readonly status: number }
  /** As primary, this node has completed a migration of the application, or it has failed. */
  | { readonly type: "migration"; readonly name: string; readonly failure?: string; readonly skippedEvents?: number }
  /**
   * A function of the application failed, and changed nothing. `what` is an endpoint, such as
   * `POST /transfers`, or `scheduled "interest"`. `why` is for the developer, and may contain
   * application data.
   */
  | { readonly type: "application-failed"; readonly what: string; readonly why: string }
  /** The service uses new formats from now on. Earlier releases can no longer take part. */
  | { readonly type: "formats"; readonly formats: number }
  /**
   * The files of the certificate for web pages have changed. If there is a `problem`, the node
   * keeps the certificate before.
   */
  | { readonly type: "web-certificate"; readonly problem: string | undefined }
  /**
   * As primary, this node has fetched the keys of an issuer of tokens, or `problem` says why that
   * failed. A node that stops leading is `idle`.
   */
  | {
      readonly type: "issuer";
      readonly issuer: string;
      readonly state: "fetched" | "failed" | "idle";
      readonly problem?: string;
    }
  /** An attempt to hand the primary's role to a node has ended. */
  | { readonly type: "transfer"; readonly to: NodeId; readonly outcome: TransferOutcome }
  /**
   * `node` was silent for so long that the spare `by` has taken its place. It is a spare now. Only
   * the primary that did it says so.
   */
  | {
      readonly type: "replaced";
      readonly node: NodeId;
      readonly by: NodeId;
      readonly silentMs: number;
      /** The entries of which the silent node's disk may have the last good copy. */
      readonly heldOnly?: { readonly first: number; readonly last: number };
    }
  /**
   * This node hears from no primary, and the nodes `by` say that the service has removed it. They
   * are too few to be certain.
   */
  | { readonly type: "removal-unconfirmed"; readonly by: readonly NodeId[] }
  /** This primary has received the first request to join from a node. Members can now decide. */
  | { readonly type: "joiner"; readonly id: NodeId; readonly apiAddress: string }
  /** Entries up to this one are in the node's log, and will now go to its disk. */
  | { readonly type: "appended"; readonly seqno: Seqno }
  /**
   * The node's clock is wrong, or right again. `aheadMs` compares it with the other nodes' clocks.
   * With `isTie`, the clocks differ, but this one may be the right one.
   */
  | { readonly type: "clock"; readonly aheadMs: number; readonly isTie?: boolean }
  /** The node had too much to do, and has refused so many requests before they ran. */
  | { readonly type: "shed"; readonly count: number }
  /**
   * The room on the node's disk has changed. At first it is `ok`. With `lacksDescriptors`, the disk
   * counts as `full` because the process can open no file.
   */
  | { readonly type: "disk"; readonly state: DiskState; readonly freeBytes: number; readonly lacksDescriptors?: true }
  /** The disk has made entries or a vote durable. */
  | { readonly type: "synced"; readonly durationMs: number }
  | { readonly type: "commit"; readonly txId: TxId };

export interface EventOutput {
  readonly type: "event";
  readonly event: NodeEvent;
}

/** @param bytes - The size of the whole frame. @param entries - How many follow the header. */
export function headerEvent(
  peer: NodeId,
  direction: Direction,
  message: ConsensusMessage,
  bytes: number,
  entries: number,
): Happening {
  const { type: kind, view } = message;
  const range =
    message.type === "append-entries"
      ? { seqno: message.seqno, prevSeqno: message.prevSeqno, commitSeqno: message.commitSeqno }
      : message.type === "append-entries-response"
        ? { seqno: message.lastSeqno }
        : {};
  return { type: "header", peer, direction, kind, view, ...range, bytes, entries };
}
