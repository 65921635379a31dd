/** What `NodeCore` asks of the host. The host carries the outputs out in their order. */
import type { Seqno } from "@sealane/wire";
import type { EventOutput } from "../base/events.js";
import type { RespondOutput } from "../base/request.js";
import type { BindOutput } from "./features/upgrades/releases.js";
import type { ReadOutput } from "./log/entry-reads.js";
import type { CertificateOutput, StorageOutput } from "./log/log-output.js";
import type { SnapshotOutput } from "./log/snapshots.js";
import type { PeerAddressOutput, TransmitOutput } from "./peers/peers.js";
import type { SessionOutput } from "./requests/sessions.js";

export type Output =
  | StorageOutput
  | CertificateOutput
  | ReadOutput
  /**
   * The host stores snapshots in this order too, but they need not wait for a `StorageOutput`.
   */
  | Extract<SnapshotOutput, { type: "snapshot-piece" | "snapshot-dropped" }>
  /**
   * Append the receipt (JSON, UTF-8) to the file of the snapshot at `seqno`, and keep the file for
   * good. Then hand in `snapshot-stored`. `evidence` is the entry that proves the snapshot.
   */
  | {
      readonly type: "snapshot-committed";
      readonly seqno: Seqno;
      readonly evidence: Seqno;
      readonly receipt: Uint8Array;
    }
  | BindOutput
  | TransmitOutput
  | PeerAddressOutput
  /**
   * This node has heard from no primary for a long time. Ask the nodes at these API addresses for
   * `GET /node/network`, over TLS that trusts only the service certificate. Hand in each answer as
   * `network`.
   */
  | { readonly type: "inquire"; readonly addresses: readonly string[] }
  | RespondOutput
  | SessionOutput
  | EventOutput
  /** Nothing is left to do. Hand in a `tick` at this time, if no other input comes before. */
  | { readonly type: "wait"; readonly untilMs: number };
