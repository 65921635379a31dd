/** What HTTP (RFC 9110) demands of a node's answers, whichever route gives them. */
import { malformed, RequestError } from "./errors.js";

type Headers = Readonly<Record<string, string>>;

/** Names the transaction of a write whose status allows no body. */
export const TX_ID_HEADER = "sealane-tx-id";

/** The conditions about versions, which an endpoint with `isConditional` checks itself. */
const VERSION_CONDITIONS = ["if-match", "if-none-match"];
/** All conditions of RFC 9110 §13.1 that can hold a request back. */
export const CONDITIONS: readonly string[] = [...VERSION_CONDITIONS, "if-unmodified-since"];

/** A refusal whose code alone does not decide its status and headers. */
export class HttpError extends RequestError {
  readonly #status: number;
  readonly headers: Headers | undefined;

  constructor({ code, message, txId }: RequestError, status: number, headers?: Headers) {
    super(code, message, txId);
    this.#status = status;
    this.headers = headers;
  }

  override get status(): number {
    return this.#status;
  }
}

/** Gives a refusal a more exact status. Clients that only know its code understand it as before. */
export function withStatus(error: RequestError, status: number, headers?: Headers): HttpError {
  return new HttpError(error, status, headers);
}

/** RFC 9110 §15.5.6: this refusal lists the methods that the path has. */
export function methodNotAllowed(method: string, methods: readonly string[]): HttpError {
  const allow = methods.flatMap((each) => (each === "GET" ? [each, "HEAD"] : each)).join(", ");
  const error = new RequestError("method-not-allowed", `This path does not support ${method}. Use ${allow}.`);
  return withStatus(error, error.status, { allow });
}

/** RFC 9110 §6.4.1 and §15.3.6: answers with these statuses have no body. */
export function allowsBody(status: number): boolean {
  return status !== 204 && status !== 205 && status !== 304;
}

/**
 * Refuses a condition that nobody would check. A cache may still ask whether a read has changed,
 * because the whole answer is always a right reply to that.
 * @param isConditional - Whether the endpoint checks `if-match` and `if-none-match`.
 * @throws RequestError `malformed`.
 */
export function refuseConditions(
  method: string,
  headers: Readonly<Record<string, unknown>>,
  isConditional: boolean,
): void {
  for (const name of CONDITIONS) {
    const value = headers[name];
    if (value === undefined || (isConditional && VERSION_CONDITIONS.includes(name))) continue;
    if (name === "if-none-match" && value !== "*" && (method === "GET" || method === "HEAD")) continue;
    throw malformed(`This endpoint cannot check the condition "${name}", so nothing was done. Leave the header out.`);
  }
}
