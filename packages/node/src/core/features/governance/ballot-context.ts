/** What every kind of action needs to know about the primary. */
import type { QuoteVerifier } from "@sealane/attestation/policy";
import type { NodeId, Seqno, View } from "@sealane/wire";
import type { Liveness } from "../membership/living-majority.js";
import type { Endorser } from "../membership/node-records.js";
import type { WaitingJoiners } from "../membership/waiting-joiners.js";
import type { SecretsState } from "./rotate-ledger-secret.js";

/** What the primary needs to count a ballot. */
export interface BallotContext extends Endorser {
  /** The time of day, by the primary's clock. */
  readonly nowMs: number;
  readonly secrets: SecretsState;
  /** The last entry of the log. */
  readonly lastSeqno: Seqno;
  /** The nodes that ask to join. Most of them have no record yet. */
  readonly joiners: Pick<WaitingJoiners, "find" | "reserve">;
  /** The primary, and the view that it leads. */
  readonly id: NodeId;
  readonly view: View;
  /** Whether a node of the configuration answers the primary now. */
  livenessOf(id: NodeId): Liveness;
  /** Given in an attested service. */
  readonly verifyQuote?: QuoteVerifier | undefined;
}
