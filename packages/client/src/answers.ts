/** Reads successful answers. Each function throws `WireError` for an invalid one. */
import { fieldsOf, WireError } from "@sealane/wire";
import { type BatchAnswer, parseBatchAnswer, parseJson, parseWriteAnswer } from "@sealane/wire/api";
import type { Reply } from "@sealane/wire/session";
import type { Request } from "./carriers/carrier.js";
import type { PutAnswer } from "./interface.js";
import { isAsynchronous } from "./writer.js";

export function json<T>(parse: (value: unknown) => T): (reply: Reply) => T {
  return ({ body }) => parse(parseJson(body));
}

/** HTTP allows no body with 204 and 205. A session still carries it. */
export function hasBody({ status, body }: Reply): boolean {
  return status !== 304 && (body.length > 0 || (status !== 204 && status !== 205));
}

/** What is left of an answer without its body. */
export function fromHead({ method, path }: Request, { headers }: Reply): object | undefined {
  if (method === "GET") return undefined;
  return { txId: headers["sealane-tx-id"], status: isAsynchronous(path) ? "pending" : "committed" };
}

/** An application may serve the paths of records, and return a `status` of its own. */
export function withCommitStatus(answer: unknown): unknown {
  const fields = fieldsOf(answer);
  return fields.txStatus === undefined ? answer : { ...fields, status: fields.txStatus };
}

export function parsePutAnswer(value: unknown): PutAnswer {
  const { txId, status, created, unchanged } = parseWriteAnswer(withCommitStatus(value));
  if (typeof created !== "boolean") throw new WireError("malformed", 'the field "created" is not true or false');
  return unchanged === true ? { txId, status, created, unchanged } : { txId, status, created };
}

export function readBatch(records: number, { body }: Reply): BatchAnswer {
  const answer = parseBatchAnswer(withCommitStatus(parseJson(body)));
  if (answer.results.length === records) return answer;
  throw new WireError("malformed", `it has ${answer.results.length} results for ${records} records`);
}
