/** Reads the parameters of questions about the past (docs/api.md#the-past). */

import { fromBase64, parseTxId, utf8, WireError } from "@sealane/wire";
import { HISTORY_PAGE_ITEMS_MAX, type Position, parsePosition, READ_AFTER } from "@sealane/wire/api";
import { malformed } from "../../base/errors.js";
import { isDescending, numberIn } from "../../base/query.js";
import type { Moment } from "./key-history.js";

/** The number of items on a page, unless the request asks for another. */
const PAGE_ITEMS_DEFAULT = 100;
/** RFC 3339 §5.6. A plus sign that is not escaped arrives as a space. */
const TIME = /^(\d{4}-\d\d-\d\d)[Tt ](\d\d:\d\d):(\d\d)(?:\.(\d+))?(?:[Zz]|([-+ ])([01]\d|2[0-3]):([0-5]\d))$/;
const A_TIME = "a time from 1970 on with its zone, such as 2026-03-01T12:00:00Z";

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
      throw malformed(`${what} must be the position of an item, or a transaction such as 2.17.`);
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

/** Like `periodIn`, but each end may be missing. */
export function openPeriodIn(query: Query): { readonly since: number | undefined; readonly until: number | undefined } {
  const [since, until] = ["since", "until"].map((name) => {
    const text = query[name];
    const time = text === undefined ? undefined : msOf(text, "up");
    if (text !== undefined && time === undefined) throw malformed(`The parameter "${name}" must be ${A_TIME}.`);
    return time;
  });
  if (since !== undefined && until !== undefined && since >= until)
    throw malformed('The parameter "since" must be an earlier time than "until".');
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

/** @param rounding - Stamps have whole ms. This keeps each on its side of a finer time. */
function msOf(text: string, rounding: "down" | "up"): number | undefined {
  const [, day, minute, second = "", fraction = "", sign, zoneHours = 0, zoneMinutes = 0] = TIME.exec(text) ?? [];
  const start = Date.parse(`${day}T${minute}Z`);
  // `Date.parse` takes 30 February for a day in March. The second 60 is a leap second.
  if (Number.isNaN(start) || !new Date(start).toISOString().startsWith(`${day}T${minute}`)) return undefined;
  if (Number(second) > 60) return undefined;
  const finer = rounding === "up" && /[1-9]/.test(fraction.slice(3)) ? 1 : 0;
  const zoneMs = (sign === "-" ? -1 : 1) * (60 * Number(zoneHours) + Number(zoneMinutes)) * 60_000;
  const time = start + Number(second + fraction.padEnd(3, "0").slice(0, 3)) + finer - zoneMs;
  return time >= 0 ? time : undefined;
}
