/** What a handler returns, and the checks before the node sends it. */

import { fieldsOf, type TxId } from "@sealane/wire";
import { applySchema, Decimal, type Schema } from "@sealane/wire/api";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { replyHeaders } from "../base/http.js";
import { answerText } from "../base/request.js";

/** What the node should know about an answer besides its body. */
export interface ReplyDetails {
  /** HTTP status, 200 to 599. Default: 200. */
  readonly status?: number;
  /**
   * The transaction to name in the answer. Default: the one that just ran. A repeated write that
   * changes nothing can name the first one instead.
   */
  readonly txId?: TxId | undefined;
  /**
   * SHA-256 (32 bytes) of the application's claims about a write. The format of the claims is up to
   * the application. Anyone who knows the claims can check them with the transaction's receipt. The
   * digest is public in the ledger, so add random bytes to claims that somebody could guess.
   * Ignored when the handler writes nothing.
   */
  readonly claimsDigest?: Uint8Array;
  /**
   * Further headers of the answer to a read, such as `etag`: at most 16, with 8,192 characters of
   * printable ASCII in all. A write cannot have any.
   */
  readonly headers?: Readonly<Record<string, string>>;
}

const DETAILS: Known<ReplyDetails> = { status: ANY, txId: ANY, claimsDigest: ANY, headers: ANY };

/** The answer of a write, with details for the node. `detailed` makes it. */
export class DetailedReply<Body> {
  readonly body: Body;
  readonly details: ReplyDetails;

  constructor(body: Body, details: ReplyDetails) {
    checkOptions("detailed", details, DETAILS);
    const { status = 200, headers } = details;
    if (!(Number.isInteger(status) && status >= 200 && status <= 599)) {
      throw new RangeError(`a reply has an HTTP status from 200 to 599, not ${status}`);
    }
    this.body = body;
    this.details = headers === undefined ? details : { ...details, headers: replyHeaders(headers) };
  }
}

/**
 * Adds details to the answer of a write.
 * @throws {RangeError} for an invalid status or header.
 * @example
 * return detailed({ id }, { status: 201 });
 */
export function detailed<Body>(body: Body, details: ReplyDetails): DetailedReply<Body> {
  return new DetailedReply(body, details);
}

/** Splits what a handler has returned. */
export function withDetails(returned: unknown): { readonly body: unknown; readonly details: ReplyDetails } {
  return returned instanceof DetailedReply ? returned : { body: returned, details: {} };
}

/**
 * Joins a handler's result and the node's fields to the answer of a write. Neither loses anything.
 * A `status` of the handler stays in its place, because clients of earlier releases read it there.
 */
export function writeAnswer(result: unknown, status: "committed" | "pending", txId: string): object {
  const { toJSON } = fieldsOf(result);
  const json: unknown = typeof toJSON === "function" && !(result instanceof Decimal) ? toJSON.call(result, "") : result;
  if (json === undefined || json === null) return { status, txId };
  if (!hasOnlyFields(json)) return { status, result, txId };
  const answer: Record<string, unknown> = { status, ...json, txId };
  const own = fieldsOf(json);
  const hasStatus = Object.hasOwn(json, "status") && own.status !== undefined;
  answer[hasStatus ? "txStatus" : "status"] = status;
  if (own.txId !== undefined || (hasStatus && own.txStatus !== undefined)) answer.result = result;
  return answer;
}

/** Whether JSON writes this value as an object with its own fields. */
function hasOnlyFields(value: unknown): value is object {
  const isObject = Object.prototype.toString.call(value) === "[object Object]" && !(value instanceof Decimal);
  return isObject && typeof fieldsOf(value).toJSON !== "function";
}

/** @throws {TypeError} when a handler returned something else than its endpoint says. */
export function checked(schema: Schema | undefined, returned: unknown): unknown {
  if (schema === undefined) return returned;
  if (returned instanceof DetailedReply) return detailed(checked(schema, returned.body), returned.details);
  try {
    return applySchema(schema, returned, "reply");
  } catch (error) {
    // This is the application's mistake. A WireError would blame the client.
    throw new TypeError(error instanceof Error ? error.message : "the reply is wrong", { cause: error });
  }
}

/** Whether all members are texts, booleans or finite numbers. JSON keeps these unchanged. */
function isFlat(body: object): boolean {
  if (Object.getPrototypeOf(body) !== Object.prototype) return false;
  for (const name in body) {
    const member: unknown = body[name as keyof object]; // the loop gives only its names
    if (typeof member !== "string" && typeof member !== "boolean" && !Number.isFinite(member)) return false;
  }
  return true;
}

/**
 * The node writes the answer after the commit. Then it could no longer refuse the write.
 * @throws {TypeError} when JSON cannot keep the answer.
 */
export function sendable(returned: unknown): unknown {
  const { body, details } = withDetails(returned);
  if (details.headers !== undefined) throw new TypeError("only the answer to a read can have headers");
  if (body === undefined || body === null) return returned;
  if (isFlat(body)) return returned;
  answerText(body);
  // The field `result` puts the value one level deeper, and the depth has a limit.
  const answer = writeAnswer(body, "pending", "");
  if ("result" in answer) answerText(answer);
  return returned;
}
