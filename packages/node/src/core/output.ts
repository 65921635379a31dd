/** What `NodeCore` asks of the host. The host carries the outputs out in their order. */

import type { EventOutput } from "../base/events.js";
import type { RespondOutput } from "../base/request.js";
import type { FetchKeysOutput } from "./features/application/issuer-keys.js";
import type { FetchPastOutput } from "./features/holdings/backfill.js";
import type { SkipAheadOutput } from "./features/holdings/skip-ahead.js";
import type { AskKeeperOutput } from "./features/keeper/keeper.js";
import type { InquireOutput } from "./features/membership/inquiry.js";
import type { SnapshotCommittedOutput } from "./features/proofs/proofs.js";
import type { CheckOutput, ReadOutput } from "./log/entry-reads.js";
import type { BindOutput, CertificateOutput, SnapshotOutput, StorageOutput } from "./log/log-output.js";
import type { MilestoneOutput } from "./milestones.js";
import type { PeerAddressOutput, TransmitOutput } from "./peers/peers.js";
import type { SessionOutput } from "./requests/sessions.js";

export type Output =
  | StorageOutput
  | CertificateOutput
  | ReadOutput
  | CheckOutput
  | FetchPastOutput
  | SkipAheadOutput
  /** The host stores snapshots in this order too, but they need not wait for storage. */
  | SnapshotOutput
  | SnapshotCommittedOutput
  | BindOutput
  | TransmitOutput
  | PeerAddressOutput
  | InquireOutput
  | RespondOutput
  | SessionOutput
  | FetchKeysOutput
  | AskKeeperOutput
  | MilestoneOutput
  | EventOutput
  /** Nothing is left to do. Hand in a `tick` at this time, if no other input comes before. */
  | { readonly type: "wait"; readonly untilMs: number };
