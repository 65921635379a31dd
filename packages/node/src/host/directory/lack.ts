/** Stops a start that has met damage, so that the node can repair its files and start again. */
import type { NodeError } from "../shared/errors.js";

export interface Lack {
  /** The start needs the entries from this one to `through`. */
  readonly from: number;
  readonly through: number;
  /** Given if the ledger begins after `from`. A snapshot at this entry or later would do too. */
  readonly snapshotSince?: number | undefined;
  /**
   * What the start says if nothing can be repaired. Without it, the start can continue: it cuts the
   * end of the ledger, or does without its checkpoint.
   */
  readonly refusal?: NodeError | undefined;
  /** Whether the start would cut intact entries off. */
  readonly cuts?: boolean;
  /** The node has lost both copies of its record. */
  readonly isOfRecord?: boolean;
  /** Nothing was read yet. The start only wants to know that no backup is ahead of the ledger. */
  readonly isDoubt?: boolean;
}

export class LackError extends Error {
  override readonly name = "LackError";
  readonly lack: Lack;

  constructor(lack: Lack) {
    super("the files of this node are damaged");
    this.lack = lack;
  }
}
