/** The errors of the client. */
import type { ErrorCode } from "@sealane/wire/api";

/**
 * Why a call failed.
 *
 * The service refused the request. Change it:
 * - `not-found`, `conflict`, `malformed`, `too-large`, `method-not-allowed`: the message says why.
 * - `unauthenticated`: it does not prove who calls. `forbidden`: this caller may not do that.
 * - `internal`: the application failed. The log of the node says why.
 *
 * The service could not answer until the time limit. Call again later:
 * - `no-quorum`: too few nodes are connected. `no-primary`: they have not elected one yet.
 * - `overloaded`, `lost`, `not-held`, `not-trusted`, `stopping`, `retired`: the message says why.
 *
 * `undecided`: a write may be committed, now or later. If the error has a `txId`, `status` tells.
 *
 * The client itself gave up:
 * - `unreachable`: there is no connection to a node.
 * - `bad-answer`: the answer is not valid.
 * - `bad-receipt`: the receipt is not valid. `cause` is a `ReceiptError` that says why.
 * - `untrusted`: no node has a valid certificate or attestation, so the client sent nothing.
 * - `aborted`: the caller's signal ended the call.
 *
 * An embedded ledger cannot use its folder. Calls work again once that is fixed:
 * - `no-ledger`: the ledger was removed, or another one or an older copy has replaced it.
 * - `storage-failed`: the disk is full or has failed, or a file is damaged.
 * - `other-app`, `not-embedded`: as for `open`.
 *
 * A call that runs out of time fails with the last error that it got, or with `timeout`. A write
 * may have been executed only after `undecided` and `aborted`. If you repeat the call, that is
 * another write, which may replace what others have written since.
 */
export type ClientErrorCode =
  | ErrorCode
  | "unreachable"
  | "bad-answer"
  | "bad-receipt"
  | "untrusted"
  | "aborted"
  | "no-ledger"
  | "storage-failed"
  | "other-app"
  | "not-embedded";

/** Why the client must not use a server. */
export interface Distrust {
  /** Whether the server may get a valid certificate by itself, like a node that members let in. */
  readonly mayEnd: boolean;
  /** What is wrong, and what to do. */
  readonly reason: string;
}

export interface ClientErrorDetails extends ErrorOptions {
  readonly retryable: boolean;
  readonly status?: number | undefined;
  readonly txId?: string | undefined;
}

/**
 * A call failed. If `retryable` is true, the client has retried until the time limit, and the same
 * call may succeed later. Otherwise change the call.
 */
export class ClientError extends Error {
  override readonly name = "ClientError";
  readonly code: ClientErrorCode;
  readonly retryable: boolean;
  /** The HTTP status of the answer, if there was an answer. */
  readonly status: number | undefined;
  /**
   * The transaction of a write that may have been executed. `client.status(txId)` says what
   * happened. If a reader's cursor is refused, this is the last transaction that a restore kept.
   */
  readonly txId: string | undefined;
  constructor(code: ClientErrorCode, message: string, details: ClientErrorDetails) {
    super(message, "cause" in details ? { cause: details.cause } : undefined);
    this.code = code;
    this.retryable = details.retryable;
    this.status = details.status;
    this.txId = details.txId;
  }
}

/** The caller passed something invalid. */
export function malformed(message: string, cause?: unknown): ClientError {
  return new ClientError("malformed", message, { retryable: false, cause });
}

/** Whether a node has executed a write, but has not said what became of its transaction. */
export function namesTransaction(error: unknown): error is ClientError & { readonly txId: string } {
  return error instanceof ClientError && error.code === "undecided" && error.txId !== undefined;
}

/** Whether a write has not been executed, never will be, and has not run out of time. */
export function wasRefused(error: unknown): boolean {
  return error instanceof ClientError && !error.retryable && error.code !== "undecided" && error.code !== "aborted";
}
