/** The refusals of the proof verifier. */
import { ReceiptError } from "../receipt/errors.js";

export function falseProof(why: string): ReceiptError {
  return new ReceiptError("false-proof", `the proof is false: ${why}`);
}

export function malformed(why: string): ReceiptError {
  return new ReceiptError("malformed", `this is not a valid proof: ${why}`);
}
