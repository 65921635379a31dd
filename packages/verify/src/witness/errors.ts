/** The error for published logs and their witnesses. */
import { CodedError } from "@sealane/wire";

export type WitnessErrorCode =
  /** A note, checkpoint, request or proof does not have the form of its specification. */
  | "malformed"
  | "bad-key"
  | "bad-policy"
  /** None of the given keys has the name of the checkpoint's origin. */
  | "unknown-log"
  /** The signature of the log is missing, or that of a known key is wrong. */
  | "bad-signature"
  /** A published file is missing, or does not fit the checkpoint. */
  | "bad-tile"
  /** The checkpoint is older than the transaction. Try again after the next one. */
  | "not-published"
  /** The log does not have the transaction of the receipt. */
  | "not-included"
  | "no-quorum"
  /** The quorum holds only with cosignatures that are older than the verifier allows. */
  | "stale"
  /** No time stamp is valid and from an authority that the reader trusts. */
  | "bad-timestamp"
  /** The ledger has another entry than the log. */
  | "fork"
  /** The ledger ends before the log. */
  | "cut-off";

/** Something about a published log or its witnesses is wrong. The message says what. */
export class WitnessError extends CodedError<WitnessErrorCode> {
  override readonly name = "WitnessError";
}
