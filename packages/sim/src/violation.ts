/** The error that all checks throw. */
import type { NodeId } from "@sealane/wire";

export type ViolationCode =
  /** Two nodes have committed different entries. */
  | "agreement"
  /** An invariant is broken, such as one of docs/spec/consensus.md §15. The message names it. */
  | "invariant"
  /** A node answered "committed", but the entry is not committed. */
  | "acknowledged-lost"
  /** A write was applied more than once. */
  | "applied-twice"
  /** A write was applied although its client got a refusal. */
  | "applied-though-refused"
  /** A node's committed state is impossible. */
  | "wrong-state"
  /** The status of a transaction changed after it was final. */
  | "status-went-back"
  /** A later transaction has a lower id. */
  | "tx-id-went-back"
  /** A stamp is later than the true time, although most clocks were right. */
  | "time-ahead"
  /** No order of the operations explains the answers. */
  | "not-linearizable"
  /** The search for an order took too many steps. */
  | "undecided"
  /** After the faults, there is no primary, a request has no answer, or nodes do not agree. */
  | "no-progress"
  /** A primary has sent a peer the same entries again without a reason. */
  | "waste"
  /** The thief of one node's key acted as another node. */
  | "impersonated"
  /** A node cannot restart, although its disk is intact. */
  | "not-recovered"
  /** A node threw an error. */
  | "crashed"
  /** The user's own check failed, or the application threw an error that is no answer. */
  | "application";

/** A check failed. The message says which. Repeat the run with the same seed to debug it. */
export class ViolationError extends Error {
  override readonly name = "ViolationError";
  readonly code: ViolationCode;

  constructor(code: ViolationCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Checks name a node by the first digits of its id. */
export function short(id: NodeId): string {
  return id.slice(0, 8);
}
