/** The errors of a node's core: refusals for clients, and faults that stop the node. */
import { CertificateError, CryptoError } from "@sealane/crypto";
import { KvError } from "@sealane/kv";
import { fieldsOf, formatTxId, safeText, type TxId, WireError } from "@sealane/wire";
import type { ErrorAnswer, ErrorCode } from "@sealane/wire/api";

/**
 * The HTTP status of each code. `retryable` means that the request had no effect, and that the
 * client may send it again unchanged.
 */
const BY_CODE: Readonly<Record<ErrorCode, { status: number; retryable: boolean }>> = {
  malformed: { status: 400, retryable: false },
  unauthenticated: { status: 401, retryable: false },
  forbidden: { status: 403, retryable: false },
  "not-found": { status: 404, retryable: false },
  "not-held": { status: 404, retryable: true },
  "startup-seqno-old": { status: 409, retryable: false },
  "method-not-allowed": { status: 405, retryable: false },
  conflict: { status: 409, retryable: false },
  "too-large": { status: 413, retryable: false },
  internal: { status: 500, retryable: false },
  undecided: { status: 504, retryable: false },
  "no-quorum": { status: 503, retryable: true },
  "no-primary": { status: 503, retryable: true },
  overloaded: { status: 503, retryable: true },
  timeout: { status: 503, retryable: true },
  lost: { status: 503, retryable: true },
  "not-trusted": { status: 503, retryable: true },
  stopping: { status: 503, retryable: true },
  retired: { status: 503, retryable: true },
};

/**
 * Refuses a request. When a handler throws it, nothing is written, and the client gets the code and
 * the message. The code also decides the HTTP status. Those for an application are:
 * - `not-found` (404), `conflict` (409), `forbidden` (403): the client must ask for something else.
 * - `malformed` (400): the request is wrong in a way that its schemas do not find.
 * - `overloaded` (503): the client sends the request again by itself, a little later.
 * @example
 * throw new RequestError("conflict", "This room is taken. Choose another time.");
 */
export class RequestError extends Error {
  override readonly name = "RequestError";
  readonly code: ErrorCode;
  /**
   * Set for an `undecided` write if this node knows its transaction. The status of that transaction
   * tells later whether the write was committed.
   */
  readonly txId: TxId | undefined;

  constructor(code: ErrorCode, message: string, txId?: TxId) {
    super(message);
    this.code = code;
    this.txId = txId;
  }

  get status(): number {
    return BY_CODE[this.code].status;
  }

  get answer(): ErrorAnswer {
    const { code, message, txId } = this;
    return {
      error: {
        code,
        message,
        retryable: BY_CODE[code].retryable,
        ...(txId === undefined ? {} : { txId: formatTxId(txId) }),
      },
    };
  }
}

export function malformed(message: string): RequestError {
  return new RequestError("malformed", message);
}

export function conflict(message: string): RequestError {
  return new RequestError("conflict", message);
}

/** @param why - One sentence. */
export function overloaded(why: string): RequestError {
  return new RequestError("overloaded", `${why} Send this request again a little later.`);
}

/**
 * The answer to a write that was forwarded or executed, when nobody knows yet whether it will
 * commit.
 * @param why - One sentence.
 * @param txId - The write's transaction. Undefined on a backup if the primary disappeared before it
 * named the transaction.
 */
export function undecided(why: string, txId: TxId | undefined): RequestError {
  const next =
    txId === undefined
      ? "Nobody knows whether the write was executed. Before you send it again, read the data that it would have changed."
      : "The write may still commit. Ask for the status of its transaction.";
  return new RequestError("undecided", `${why} ${next}`, txId);
}

/**
 * Turns an error from a handler into an answer. Clients see nothing of an unexpected error, because
 * its message may contain secrets.
 */
export function toRequestError(error: unknown): RequestError {
  if (error instanceof RequestError) return error;
  if (error instanceof FaultError) throw error;
  if (error instanceof WireError || error instanceof CertificateError || error instanceof CryptoError) {
    return new RequestError("malformed", `This request is invalid: ${error.message}.`);
  }
  if (error instanceof KvError && TOO_LARGE.has(error.code)) {
    return new RequestError("too-large", `This write is too large: ${error.message}.`);
  }
  return new RequestError(
    "internal",
    "The application failed on this request. Nothing was changed. Tell its operator, who finds the reason in the log of the node.",
  );
}

/** @returns the result of `run`, or undefined if it throws an error of the expected class. */
export function unlessThrown<T>(expected: new (...args: never[]) => Error, run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof expected) return undefined;
    throw error;
  }
}

export function stopping(): RequestError {
  return new RequestError("stopping", "This node is stopping. Send this request to another node.");
}

/** How much of the reason a log or the ledger keeps. */
const FAILURE_CHARS_MAX = 1_000;
const CAUSES_MAX = 4;

/** The error, its cause, the cause of that, and so on. The limit also ends a circle of causes. */
export function causesOf(error: unknown): unknown[] {
  const causes: unknown[] = [];
  for (let at = error; at !== undefined && causes.length < CAUSES_MAX; at = fieldsOf(at).cause) causes.push(at);
  return causes;
}

/**
 * Says to the developer of an application why one of its functions failed. The text may contain
 * application data. The causes come before the stack, because they say more. Only the lines of the
 * stack have line breaks, so nobody can forge a line of the log.
 */
export function failureText(error: unknown): string {
  const reason = causesOf(error)
    .map(textOf)
    .join(", because of ")
    .slice(0, FAILURE_CHARS_MAX)
    .replace(/[\t\r\n]+/g, " ");
  return [reason, ...framesOf(error)].map(safeText).join("\n").slice(0, FAILURE_CHARS_MAX);
}

/** An application can throw anything, also an object without `toString`. */
function textOf(thrown: unknown): string {
  try {
    return String(thrown);
  } catch {
    return "an object that is not an Error";
  }
}

/** A stack begins with the message, whose lines may look like those of the stack. */
export function framesOf(error: unknown): readonly string[] {
  if (!(error instanceof Error) || typeof error.stack !== "string") return [];
  const { stack, message } = error;
  const start = stack.indexOf(message);
  // If somebody has changed the message, nothing shows where the old one ends.
  if (start < 0) return [];
  return stack
    .slice(start + message.length)
    .split("\n")
    .filter((line) => line.startsWith("    at "));
}

const TOO_LARGE: ReadonlySet<string> = new Set([
  "key-too-large",
  "value-too-large",
  "transaction-too-large",
  "map-full",
]);

export type FaultCode =
  | "primary-fault"
  | "ledger-damaged"
  | "nothing-to-recover"
  | "views-used-up"
  | "release-too-old"
  | "application-too-new"
  | "other-app"
  | "not-public";

/**
 * The node would risk its state if it continued. The host stops the node and prints the message.
 * - `primary-fault`: the entries from two other nodes do not fit this node's ledger, so its own
 * ledger is wrong (docs/spec/consensus.md §8.5). Or the node cannot open a new ledger secret.
 * - `ledger-damaged`: the ledger on disk does not verify.
 * - `nothing-to-recover`: this node's ledger is not enough to recover the service.
 * - `views-used-up`: the ledger leaves no view number for a recovered service.
 * - `release-too-old`: the service uses formats that this release does not know.
 * - `application-too-new`: the application has migrations, and the service cannot record them yet.
 * - `other-app`: the ledger belongs to another application.
 * - `not-public`: the start lacks `public`, or has it for a service that is closed.
 */
export class FaultError extends Error {
  override readonly name = "FaultError";
  readonly code: FaultCode;

  constructor(code: FaultCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
