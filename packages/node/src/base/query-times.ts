/** Reads times in the parameters after `?`. */
import { malformed } from "./errors.js";

/** RFC 3339 §5.6. A plus sign that is not escaped arrives as a space. */
const TIME = /^(\d{4}-\d\d-\d\d)[Tt ](\d\d:\d\d):(\d\d)(?:\.(\d+))?(?:[Zz]|([-+ ])([01]\d|2[0-3]):([0-5]\d))$/;
export const A_TIME = "a time from 1970 on with its zone, such as 2026-03-01T12:00:00Z";

/** @returns ms since 1970. Each end may be missing. @throws RequestError `malformed`. */
export function openPeriodIn(query: Readonly<Record<string, string | undefined>>): {
  readonly since: number | undefined;
  readonly until: number | undefined;
} {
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

/** @param rounding - Stamps have whole ms. This keeps each on its side of a finer time. */
export function msOf(text: string, rounding: "down" | "up"): number | undefined {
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
