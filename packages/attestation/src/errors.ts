import { CodedError } from "@sealane/wire";

/** The codes are in the order of the checks in docs/spec/attestation.md. */
export type AttestationErrorCode =
  // The quote proves nothing.
  | "malformed"
  | "uvm-endorsements"
  | "old-version"
  | "wrong-signer"
  | "unsupported-algorithm"
  | "unknown-product"
  | "bad-endorsements"
  | "unknown-root"
  | "bad-chain"
  | "not-yet-valid"
  | "expired"
  | "bad-signature"
  | "host-report"
  | "debugging"
  | "migration-agent"
  | "chip-mismatch"
  | "tcb-mismatch"
  // The quote is genuine, but the policy does not allow it.
  | "wrong-format"
  | "host-data-not-allowed"
  | "measurement-not-allowed"
  | "processor-not-allowed"
  | "tcb-too-low"
  | "remedy-missing"
  | "wrong-key"
  // The policy is invalid.
  | "bad-policy"
  // This machine gives no quote.
  | "no-device"
  | "device-failed"
  | "concurrent-request"
  | "no-endorsements";

/**
 * A quote was refused or could not be made. The message is a sentence for people, and holds only
 * public values.
 */
export class AttestationError extends CodedError<AttestationErrorCode> {
  override readonly name = "AttestationError";
}
