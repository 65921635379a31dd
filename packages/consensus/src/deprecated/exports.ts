/** What `@sealane/consensus` exported in 0.1.0, and keeps for programs of that release. */
import type { Seqno } from "@sealane/wire";
import type { RetirementPhase } from "../interface.js";

export type {
  /** @deprecated Import it from `@sealane/wire/api`. */
  TxStatus,
} from "@sealane/wire/api";
export type {
  /** @deprecated Use `Replica["peers"][number]`. */
  PeerState,
} from "../replica.js";

/** @deprecated Use `RestoredState.isRetired`. */
export interface OwnRetirement {
  readonly removedSeqno: Seqno;
  readonly signedSeqno: Seqno | undefined;
  readonly phase: RetirementPhase;
}
