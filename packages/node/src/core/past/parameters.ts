/** Reads the parameters of questions about the past (docs/reference/api.md#history). */

import { fromBase64, parseTxId, utf8, WireError } from "@sealane/wire";
import { HISTORY_PAGE_ITEMS_MAX, type Position, parsePosition, READ_AFTER } from "@sealane/wire/api";
import { malformed } from "../../base/errors.js";
import { isDescending, numberIn } from "../../base/query.js";
import { A_TIME, msOf, openPeriodIn } from "../../base/query-times.js";
import type { Moment } from "./key-history.js";

/** The number of items on a page, unless the request asks for another. */
const PAGE_ITEMS_DEFAULT = 100;

export type Query = Readonly<Record<string, string>>;

export interface Range {
  readonly from: number;
  readonly to: number | undefined;
  readonly newestFirst: boolean;
  readonly itemsMax: number;
  readonly isWatch: boolean;
}

/** @param first - The default of `from`. @throws RequestError `malformed`. */
export function rangeIn(query: Query, first = 1): Range {
  const from = numberIn(query, "from", Number.MAX_SAFE_INTEGER) ?? first;
  const to = numberIn(query, "to", Number.MAX_SAFE_INTEGER);
  const itemsMax = numberIn(query, "limit", HISTORY_PAGE_ITEMS_MAX) ?? PAGE_ITEMS_DEFAULT;
  const newestFirst = isDescending(query.order);
  const isWatch = isTrue(query, "watch");
  if (isWatch && (to !== undefined || newestFirst))
    throw malformed('A watch never ends, and is ascending. Leave out the parameters "to" and "order".');
  if (to !== undefined && from > to)
    throw malformed(`The parameter "from" (${from}) must not be greater than "to" (${to}).`);
  return { from, to, newestFirst, itemsMax, isWatch };
}

/** Reads the parameter `after` of a page, and the header. @throws RequestError `malformed`. */
export function positionsIn(
  { after }: Query,
  header: string | undefined,
): Readonly<Record<"after" | "seen", Position | undefined>> {
  const read = (text: string | undefined, what: string): Position | undefined => {
    try {
      return text === undefined ? undefined : parsePosition(text);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      throw malformed(`${what} must be the cursor of an item, or a transaction such as 2.17.`);
    }
  };
  return {
    after: read(after, 'The parameter "after"'),
    seen: read(header === "none" ? undefined : header, `The header "${READ_AFTER}"`),
  };
}

/** Reads the parameter `at`. @throws RequestError `malformed`. */
export function momentIn({ at }: Query): Moment | undefined {
  if (at === undefined) return undefined;
  const time = msOf(at, "down");
  try {
    return time === undefined ? { txId: parseTxId(at) } : { time };
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw malformed(`The parameter "at" must be a transaction, such as 2.17, or ${A_TIME}.`);
  }
}

/** @returns ms since 1970. The period excludes `until`. @throws RequestError `malformed`. */
export function periodIn(query: Query): { readonly since: number; readonly until: number } {
  const missing = ["since", "until"].find((name) => msOf(query[name] ?? "", "up") === undefined);
  if (missing !== undefined) throw malformed(`An export needs the parameter "${missing}", which must be ${A_TIME}.`);
  const { since = 0, until = 0 } = openPeriodIn(query);
  return { since, until };
}

/** Reads text in `name`, or base64 in `name64`. @throws RequestError `malformed`. */
export function bytesIn(query: Query, name: string): Uint8Array | undefined {
  const text = query[name];
  const encoded = query[`${name}64`];
  if (encoded === undefined) return text === undefined ? undefined : utf8(text);
  if (text !== undefined) throw malformed(`The parameters "${name}" and "${name}64" mean the same. Leave one out.`);
  try {
    return fromBase64(encoded.replaceAll(" ", "+")); // a plus sign that is not escaped arrives as a space
  } catch {
    throw malformed(`The parameter "${name}64" must be base64, with padding.`);
  }
}

/** @throws RequestError `malformed`. */
export function isTrue(query: Query, name: string): boolean {
  const text = query[name] ?? "false";
  if (text === "true" || text === "false") return text === "true";
  throw malformed(`The parameter "${name}" must be "true" or "false".`);
}
