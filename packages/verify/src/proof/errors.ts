/** The refusals of the proof verifier. */
import { ReceiptError, type ReceiptErrorCode } from "../receipt/errors.js";

/** It keeps the reason apart, for a caller that begins the sentence in its own way. */
export class ProofError extends ReceiptError {
  readonly reason: string;
  constructor(code: ReceiptErrorCode, start: string, reason: string) {
    super(code, `${start}: ${reason}`);
    this.reason = reason;
  }
}

export function falseProof(why: string): ReceiptError {
  return new ProofError("false-proof", "the proof is false", why);
}

export function malformed(why: string): ReceiptError {
  return new ProofError("malformed", "this is not a valid proof", why);
}
