/**
 * The answers that the client and the command of release 0.1.0 need. They refuse a document with a
 * field or an error code that they do not know.
 */
import { utf8 } from "@sealane/wire";
import { parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { WRITE_ID } from "@sealane/wire/session";
import { IDEMPOTENCY_KEY } from "../../app/first-answers.js";
import { type Answer, jsonAnswer } from "../../base/request.js";
import type { ApiRequest } from "./api-server.js";

const UNDECIDED_STATUS = 504;
const RECORD_PATH = /^\/records\/[^/]+$/;
/** The fields that later releases have added to `GET /node/state` and `GET /node/network`. */
const LATER_FIELDS: ReadonlySet<string> = new Set(["snapshots", "disk", "silentMs", "spare"]);

/**
 * Changes an answer if a client of 0.1.0 may have asked. That client sends the same headers as a
 * later client with a `fetch` of its own. Its writes differ, because they have no id. Its reads do
 * not differ, and later clients need the fields that it refuses. So the operator has to choose.
 */
export function forOldClient(request: ApiRequest, answer: Answer, oldClients: boolean): Answer {
  const { method, path, headers } = request;
  if (headers.accept !== "application/json" || headers["sec-fetch-mode"] === undefined) return answer;
  if (oldClients && answer.status === 200 && (path === "/node/state" || path === "/node/network")) {
    const text = JSON.stringify(parseJson(answer.body), (name, value) => (LATER_FIELDS.has(name) ? undefined : value));
    return { ...answer, body: utf8(text) };
  }
  if (answer.status !== UNDECIDED_STATUS || method !== "PUT" || !RECORD_PATH.test(path)) return answer;
  if (WRITE_ID in headers || IDEMPOTENCY_KEY in headers) return answer;
  try {
    // In 0.1.0, an error with a `txId` meant that the write may still commit.
    const { error } = parseErrorAnswer(parseJson(answer.body));
    return jsonAnswer(503, { error: { ...error, code: "no-quorum", retryable: true } });
  } catch {
    return answer; // An application has chosen this status for an answer of its own.
  }
}
