/** What HTTP (RFC 9110) demands of a node's answers, whichever route gives them. */
import { checkCall } from "@sealane/wire/session";
import { malformed, RequestError } from "./errors.js";

type Headers = Readonly<Record<string, string>>;

/** Names the transaction of a write whose status allows no body. */
export const TX_ID_HEADER = "sealane-tx-id";

/** The conditions about versions, which an endpoint with `isConditional` checks itself. */
const VERSION_CONDITIONS = ["if-match", "if-none-match"];
/** All conditions of RFC 9110 §13.1 that can hold a request back. */
export const CONDITIONS: readonly string[] = [...VERSION_CONDITIONS, "if-unmodified-since"];

/** These say how an answer travels, and that it is JSON. Only the node knows that. */
const NODE_HEADERS =
  /^(connection|content-(encoding|length|type)|keep-alive|te|trailer|transfer-encoding|upgrade|sealane-.*)$/;
/** Half of what a reply between nodes may have, so that the node's own headers fit too. */
const HEADERS_CHARS_MAX = 8_192;
const HEADERS_MAX = 16;

/**
 * Checks a handler's headers while it runs. Later, nothing could turn the mistake into an answer.
 * @returns them with names in lower case.
 * @throws {RangeError} for headers that HTTP, a session or another node cannot carry.
 */
export function replyHeaders(given: Headers): Headers {
  const headers: Record<string, string> = {};
  const names = Object.keys(given);
  let chars = 0;
  for (const written of names) {
    const [name, value] = [written.toLowerCase(), `${given[written]}`];
    if (name === "__proto__") throw new RangeError("the name of a header begins with a letter");
    if (Object.hasOwn(headers, name)) throw new RangeError("a reply has a header twice");
    if (NODE_HEADERS.test(name)) throw new RangeError(`only the node sets the header "${name}"`);
    headers[name] = value;
    chars += name.length + value.length;
  }
  if (names.length > HEADERS_MAX || chars > HEADERS_CHARS_MAX) {
    throw new RangeError(`a reply has at most ${HEADERS_MAX} headers, with ${HEADERS_CHARS_MAX} characters in all`);
  }
  const wrong = checkCall({ method: "GET", path: "/", headers });
  if (wrong !== undefined) throw new RangeError(wrong);
  return headers;
}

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
  const error = new RequestError("method-not-allowed", `This path does not support ${method}, but only ${allow}.`);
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
