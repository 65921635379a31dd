/** Reads the age from which events expire, such as `6mo` or `7y`. In doubt it keeps them longer. */
import { InvalidArgumentError } from "commander";
import { millisecondsOf } from "../durations.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A person's calendar may be that of any zone from the first to the last of these. */
const ZONES_MS = [-12 * HOUR_MS, 0, 14 * HOUR_MS];
const MONTHS_MAX = 1_200;
const MS_MAX = 36_500 * DAY_MS;
const CALENDAR =
  /^(?:(\d{1,4}) ?(?:y|yrs?|years?)(?![a-z]) ?)?(?:(\d{1,4}) ?(?:mos?|months?)(?![a-z]) ?)?(?:(\d{1,4}) ?(?:w|weeks?)(?![a-z]) ?)?/;
const BARE_M = /(\d+(?:\.\d+)?) ?m(?![a-z])/i;
/** After hours or days, or before seconds, an `m` can only mean minutes. */
const CLEAR_M = /\d ?(?:d|days?|h|hr|hours?) ?[\d.]+ ?m|m ?[\d.]+ ?s/;

export interface Age {
  readonly months: number;
  readonly ms: number;
}

/** A parser for a flag. */
export function age(given: string): Age {
  const text = given.trim();
  const number = BARE_M.exec(text)?.[1];
  if (number !== undefined && !CLEAR_M.test(text))
    throw new InvalidArgumentError(`That could be months or minutes. Write ${number}mo or ${number}min.`);
  if (/^\d+$/.test(text)) throw new InvalidArgumentError(`Expected a unit, as in ${text}d, ${text}mo or ${text}y.`);
  const [whole = "", years = 0, ownMonths = 0, weeks = 0] = CALENDAR.exec(text) ?? [];
  const rest = text.slice(whole.length);
  const months = 12 * Number(years) + Number(ownMonths);
  const ms = Number(weeks) * 7 * DAY_MS + (rest === "" ? 0 : millisecondsOf(rest));
  if (Number.isInteger(ms) && months + ms > 0 && months <= MONTHS_MAX && ms <= MS_MAX) return { months, ms };
  throw new InvalidArgumentError(
    "Expected an age of up to 100 years, such as 7y, 1y6mo, 2w, 90d or 12h. Years, months and weeks are whole numbers.",
  );
}

/**
 * The time before which everything has that age. Months count by the calendar, to the beginning of
 * a day in UTC. One month before 31 March is the last day of February.
 */
export function timeAgo({ months, ms }: Age, now: Date): Date {
  if (months === 0) return new Date(Math.max(0, now.getTime() - ms));
  const times = ZONES_MS.map((zoneMs) => {
    const local = new Date(now.getTime() + zoneMs);
    const [year, month] = [local.getUTCFullYear(), local.getUTCMonth() - months];
    const lastDay = new Date(Date.UTC(year, month + 1, 0)).getUTCDate();
    return local.setUTCFullYear(year, month, Math.min(local.getUTCDate(), lastDay)) - zoneMs;
  });
  return new Date(Math.max(0, Math.floor((Math.min(...times) - ms) / DAY_MS) * DAY_MS));
}
