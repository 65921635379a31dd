/** The error for a history that is not the one that the verifier has seen before. */
import { CodedError } from "@sealane/wire";

/**
 * - `forked`: the service has other entries in the place of those that it has shown before.
 * - `cut-off`: the ledger of the service ends before them.
 * - `after-end`: a former identity of the service signed them, and they are later than its end. A
 *   recovery or a restore has lost them, or somebody else has the former key.
 */
export type ContradictionCode = "forked" | "cut-off" | "after-end";

/** Asking again does not help. Keep the receipt or the root, because it is the evidence. */
export class ContradictionError extends CodedError<ContradictionCode> {
  override readonly name = "ContradictionError";
}
