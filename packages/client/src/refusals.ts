/** Reads an answer that is not a success. It comes from a node, or from a proxy in front of one. */
import { fieldsOf, WireError } from "@sealane/wire";
import { parseErrorAnswer, parseJson } from "@sealane/wire/api";
import type { Reply } from "@sealane/wire/session";
import { ClientError, type ClientErrorCode } from "./errors.js";

const TOO_LARGE = ["too-large", "Send a smaller request, or raise the proxy's limit"] as const;
const UNAUTHENTICATED = ["unauthenticated", "Send the credentials that the proxy asks for"] as const;
/**
 * A proxy gives these statuses before it has passed the whole request on (RFC 9110 §15.5, RFC
 * 6585). Others prove nothing. A firewall also answers 403 when it dislikes the node's answer.
 */
const NOT_PASSED_ON: Readonly<Record<number, readonly [code: ClientErrorCode, advice: string]>> = {
  401: UNAUTHENTICATED,
  405: ["method-not-allowed", "Let the proxy pass this method on"],
  407: UNAUTHENTICATED,
  408: ["timeout", "The request took too long to arrive"],
  413: TOO_LARGE,
  414: TOO_LARGE,
  429: ["overloaded", "Send fewer requests, or raise the proxy's limit"],
  431: TOO_LARGE,
};

/** After `bad-answer` and `undecided` the request may have had an effect. */
export function readError(origin: string, { status, body }: Reply): ClientError {
  let value: unknown;
  try {
    value = parseJson(body);
    const { error } = parseErrorAnswer(value);
    const retryable = error.retryable || error.code === "undecided";
    return new ClientError(error.code, error.message, { retryable, status, txId: error.txId });
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    // A handler can choose any status for a write that is committed. That answer has a `txId`.
    const [code, advice] = (fieldsOf(value).txId === undefined && NOT_PASSED_ON[status]) || [];
    if (code !== undefined) {
      const message = `a proxy at ${origin} refused the request with status ${status}. ${advice}`;
      return new ClientError(code, message, { retryable: code === "timeout" || code === "overloaded", status });
    }
    // While a node restarts, a proxy may answer in its place, with a status of 500 or more.
    const message = `${origin} answered with status ${status} and without a valid error`;
    return new ClientError("bad-answer", message, { retryable: status >= 500, status, cause });
  }
}
