/**
 * Parsers for dates and times in flags. A date means that whole day, in UTC unless a zone follows.
 * A time needs its zone. So a command means the same on every machine.
 */
import { formatTxId } from "@sealane/wire";
import { InvalidArgumentError } from "commander";
import { txId } from "./values.js";

const DAY_MS = 86_400_000;
const YEAR_10000_MS = Date.UTC(10_000, 0, 1);
const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?";
const YEAR = String.raw`(?<year>\d{4})`;
const MONTH = `(?<month>${MONTHS.join("|")})[a-z]*`;
const DAY = String.raw`(?<day>\d\d?)`;
const SECONDS = String.raw`(?<second>\d\d)(?:[.,](?<fraction>\d+))?`;
const CLOCK = String.raw`(?<hour>\d\d?):(?<minute>\d\d)(?::${SECONDS})?(?: ?(?<half>[ap])m)?`;
/** Names such as CST or IST mean several zones, so only those of UTC are read. */
const ZONE = String.raw`(?<utc>Z|UTC?|GMT)?(?:(?<sign>[+-])(?<hours>[01]\d|2[0-3]|\d)(?::?(?<minutes>[0-5]\d))?)?`;
/** No form puts the day and the month as numbers before the year, because their order differs. */
const FORMS = [
  // RFC 3339, and what PostgreSQL and `git log --date=iso` print. RFC 9557 adds a name in brackets.
  String.raw`${YEAR}[-/](?<month>\d\d?)[-/]${DAY}(?:[T ]${CLOCK})? ?${ZONE}(?:\[[\w/+-]+\])?`,
  // Go's `Time`.
  String.raw`${YEAR}-(?<month>\d\d)-${DAY} ${CLOCK} (?=[+-]\d{4} )${ZONE} [a-z]{3,5}`,
  // The basic format of ISO 8601.
  String.raw`${YEAR}(?<month>\d\d)(?<day>\d\d)(?:T(?<hour>\d\d)(?<minute>\d\d)(?:${SECONDS})?${ZONE})?`,
  // Mail, HTTP and `date -R`.
  `${WEEKDAY}${DAY} ${MONTH},? ${YEAR}(?:,? ${CLOCK})? ?${ZONE}`,
  // JavaScript's `Date`.
  String.raw`${WEEKDAY}${MONTH} ${DAY},? ${YEAR}(?:,? ${CLOCK})? ?${ZONE}(?: \([^()]*\))?`,
  // `date`, and then `git log`.
  `${WEEKDAY}${MONTH} ${DAY} ${CLOCK} ?${ZONE} ${YEAR}`,
  `${WEEKDAY}${MONTH} ${DAY} ${CLOCK} ${YEAR} ${ZONE}`,
].map((form) => new RegExp(`^${form}$`, "i"));
const EXPECTED = "a date such as 2025-12-31, or a time such as 2025-12-31T17:00:00+01:00";

/** The beginning of a period. */
export function since(text: string): Date {
  return read(text, 0, EXPECTED);
}

/** The first time after a period. */
export function until(text: string): Date {
  return read(text, DAY_MS, EXPECTED);
}

/** A time, or the last millisecond of a day. */
export function instant(text: string): Date {
  return read(text, DAY_MS - 1, EXPECTED);
}

/** A time, the last millisecond of a day, or the id of a transaction. */
export function moment(text: string): Date | string {
  if (/^\d+\.\d+$/.test(text)) return formatTxId(txId(text));
  return read(text, DAY_MS - 1, `a transaction such as 2.17, ${EXPECTED}`);
}

export function momentText(at: Date | string): string {
  return typeof at === "string" ? `transaction ${at}` : at.toISOString();
}

/**
 * Says why a moment has not come. East of Greenwich, yesterday has not ended in UTC for some hours.
 * @param zoneMinutes - How far the local zone is ahead of UTC.
 */
export function futureText(at: Date, nowMs = Date.now(), zoneMinutes = -at.getTimezoneOffset()): string {
  const what = `--at ${at.toISOString()} is in the future`;
  if ((at.getTime() + 1) % DAY_MS !== 0) return `${what}. Check your clock, or leave out --at for the present`;
  const why = `${what}. A date means the end of that day in UTC`;
  if (at.getTime() - zoneMinutes * 60_000 > nowMs || zoneMinutes <= 0) return `${why}. Leave out --at for the present`;
  const zone = `+${twoDigits(Math.floor(zoneMinutes / 60))}:${twoDigits(zoneMinutes % 60)}`;
  return `${why}. For its end in your zone, give --at ${at.toISOString().slice(0, 10)}${zone}`;
}

/** @param intoDayMs - What a date without a time stands for. */
function read(text: string, intoDayMs: number, expected: string): Date {
  const spaced = text.trim().replace(/\s+/g, " ");
  if (spaced.toLowerCase() === "now") return new Date();
  // GNU `date` reads seconds since 1970 in this form.
  if (/^@\d{1,11}$/.test(spaced)) return new Date(Number(spaced.slice(1)) * 1_000);
  const parts = FORMS.map((form) => form.exec(spaced)?.groups).find((groups) => groups !== undefined);
  if (parts === undefined) throw new InvalidArgumentError(`Expected ${expected}.`);
  const { year, month = "", day, hour, minute, second, fraction = "", half, utc, sign, hours = 0, minutes = 0 } = parts;
  if (hour !== undefined && utc === undefined && sign === undefined)
    throw new InvalidArgumentError("Expected a zone after the time, such as Z for UTC or +01:00.");
  // In 2025-12-31-05, the last number could be an hour.
  if (hour === undefined && sign === "-" && parts.minutes === undefined)
    throw new InvalidArgumentError(`Expected ${expected}.`);
  const date = [year, MONTHS.indexOf(month.toLowerCase()) + 1 || month, day].map(twoDigits).join("-");
  const clock = [hourOf(Number(hour ?? 0), half), minute, second].map(twoDigits).join(":");
  // The ledger counts whole milliseconds.
  const plain = `${date}T${clock}.${fraction.padEnd(3, "0").slice(0, 3)}Z`;
  // `Date` would take 30 February for a day in March.
  if (new Date(plain).toJSON() !== plain) throw new InvalidArgumentError("Expected a day and a time that exist.");
  const offsetMs = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const ms = Date.parse(plain) - offsetMs + (hour === undefined ? intoDayMs : 0);
  if (ms < 0) throw new InvalidArgumentError("Expected a time from 1970 on.");
  return new Date(Math.min(ms, YEAR_10000_MS - 1));
}

/** @param half - The `a` of "am" or the `p` of "pm". @returns NaN for an hour such as 13 pm. */
function hourOf(hour: number, half: string | undefined): number {
  if (half === undefined) return hour;
  return hour < 1 || hour > 12 ? Number.NaN : (hour % 12) + (half.toLowerCase() === "p" ? 12 : 0);
}

function twoDigits(value: string | number = 0): string {
  return `${value}`.padStart(2, "0");
}
