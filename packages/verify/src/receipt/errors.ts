/** The errors of the receipt verifier. */
import type { ReceiptStep } from "./facts.js";

/**
 * - `too-large`: the receipt has more than `RECEIPT_BYTES_MAX` bytes.
 * - `malformed`: the receipt is neither valid JSON nor valid COSE, or a field is missing, unknown
 *   or in the wrong format.
 * - `bad-evidence`: the commit evidence is not `ce:<view>.<seqno>:<64 hex digits>`.
 * - `claims-mismatch`: the receipt does not prove the given claims.
 * - `bad-certificate`: a certificate in the receipt is invalid or was issued for another purpose.
 * - `bad-service-certificate`: the given service certificate is invalid or cannot endorse nodes.
 * - `node-id-mismatch`: the node id is not the hash of the key in the node's certificate.
 * - `bad-signature`: the signature over the Merkle root does not verify. A digest, the path or the
 *   signature is wrong.
 * - `not-endorsed`: the given service did not endorse the node's certificate.
 * - `other-service`: another service signed the COSE receipt.
 * - `out-of-order`: the COSE signature is older than the transaction.
 * - `false-proof`: the parts of a proof or an export do not fit together, or one is missing.
 * - `other-record`: the file is valid, but does not prove the given record.
 * - `other-question`: the file is valid, but about another map, key or time than you asked for.
 * - `other-viewer`: the page in a report is not that of a known release.
 * - `below-level`: the file is valid, but a part of it does not reach the level that you demand.
 * - `cannot-check`: the file is of another kind than the caller wants, or than an option is for.
 */
export type ReceiptErrorCode =
  | "too-large"
  | "malformed"
  | "bad-evidence"
  | "claims-mismatch"
  | "bad-certificate"
  | "bad-service-certificate"
  | "node-id-mismatch"
  | "bad-signature"
  | "not-endorsed"
  | "other-service"
  | "out-of-order"
  | "false-proof"
  | "other-record"
  | "other-question"
  | "other-viewer"
  | "below-level"
  | "cannot-check";

/** The receipt proves nothing. Fetch it again if it may have been damaged in transit. */
export class ReceiptError extends Error {
  override readonly name = "ReceiptError";
  readonly code: ReceiptErrorCode;
  /** The steps that succeeded before the failure. */
  readonly steps: readonly ReceiptStep[];
  constructor(code: ReceiptErrorCode, message: string, steps: readonly ReceiptStep[] = []) {
    super(message);
    this.code = code;
    this.steps = steps;
  }
}

/** Whether all that is wrong with a file is that another key than the given one signed it. */
export function isOtherSigner(error: unknown): error is ReceiptError {
  return error instanceof ReceiptError && (error.code === "not-endorsed" || error.code === "other-service");
}
