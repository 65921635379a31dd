/**
 * The headers `If-Match` and `If-None-Match` (RFC 9110 §13). The entity tag of a value names the
 * transaction that wrote it, as in `"2.17"`.
 */
import { formatTxId, type TxId } from "@sealane/wire";
import type { Headers } from "@sealane/wire/session";
import { conflict, malformed, type RequestError } from "../base/errors.js";
import { withStatus } from "../base/http.js";

/** RFC 9110 §8.8.3. A tag may contain a comma. */
const TAG = /(?:W\/)?"[!#-~]*"/g;

/** Each is `["*"]`, or a list of entity tags with their quotes. */
export interface Conditions {
  readonly ifMatch: readonly string[] | undefined;
  readonly ifNoneMatch: readonly string[] | undefined;
}

/**
 * @returns undefined if the request has no condition.
 * @throws RequestError `malformed`.
 */
export function conditionsIn(headers: Headers): Conditions | undefined {
  const { "if-match": match, "if-none-match": noneMatch } = headers;
  if (match === undefined && noneMatch === undefined) return undefined;
  return { ifMatch: tagsIn(match, "If-Match"), ifNoneMatch: tagsIn(noneMatch, "If-None-Match") };
}

export function entityTag(version: TxId): string {
  return `"${formatTxId(version)}"`;
}

/**
 * Evaluates the conditions of a read, in the order of RFC 9110 §13.2.2.
 * @param version - Undefined if there is no value.
 * @returns whether the client has this version already, so that the answer is 304.
 * @throws RequestError `conflict` with the status 412, when `If-Match` does not hold.
 */
export function isUnmodified(conditions: Conditions | undefined, version: TxId | undefined): boolean {
  if (conditions === undefined) return false;
  const { ifMatch, ifNoneMatch = [] } = conditions;
  const strong = version === undefined ? [] : ["*", entityTag(version)];
  if (ifMatch?.some((tag) => strong.includes(tag)) === false) throw failed("If-Match", version);
  // RFC 9110 §13.1.2: this header uses the weak comparison.
  return ifNoneMatch.some((tag) => strong.includes(tag.replace(/^W\//, "")));
}

/** Evaluates the conditions of a write. @throws RequestError `conflict` with the status 412. */
export function assertHolds(conditions: Conditions, version: TxId | undefined): void {
  if (isUnmodified(conditions, version)) throw failed("If-None-Match", version);
}

function tagsIn(text: string | undefined, header: string): readonly string[] | undefined {
  if (text === undefined) return undefined;
  if (text.trim() === "*") return ["*"];
  const tags = text.match(TAG);
  if (tags !== null && /^[ \t,]*$/.test(text.replace(TAG, ""))) return tags;
  throw malformed(`The header ${header} takes * or entity tags in double quotes, such as "2.17".`);
}

function failed(header: string, version: TxId | undefined): RequestError {
  const found = version === undefined ? "there is no value" : `the value has the ETag ${entityTag(version)}`;
  return withStatus(conflict(`The condition ${header} does not hold, because ${found}. Nothing was changed.`), 412);
}
