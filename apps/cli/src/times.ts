/**
 * Parsers for dates and times in flags. A date alone means that whole day in UTC. A time needs its
 * zone, so that a command means the same on every machine.
 */
import { formatTxId } from "@sealane/wire";
import { InvalidArgumentError } from "commander";
import { txId } from "./values.js";

const DAY_MS = 86_400_000;
const YEAR_10000_MS = Date.UTC(10_000, 0, 1);
/** RFC 3339, and what `date`, PostgreSQL and Git print in its place. */
const FORM =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?:(:\d\d)(?:[.,](\d+))?)? ?(?:(Z|UTC)|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?)?)?$/i;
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

/** @param intoDayMs - What a date without a time stands for. */
function read(text: string, intoDayMs: number, expected: string): Date {
  const [, day, clock, seconds = ":00", fraction = "", utc, sign, hours = "0", minutes = "0"] =
    FORM.exec(text.trim()) ?? [];
  if (day === undefined) throw new InvalidArgumentError(`Expected ${expected}.`);
  if (clock !== undefined && utc === undefined && sign === undefined)
    throw new InvalidArgumentError("Expected a zone after the time, such as Z for UTC or +01:00.");
  // The ledger counts whole milliseconds.
  const plain = `${day}T${clock ?? "00:00"}${seconds}.${fraction.padEnd(3, "0").slice(0, 3)}Z`;
  // `Date` would take 30 February for a day in March.
  if (new Date(plain).toJSON() !== plain) throw new InvalidArgumentError("Expected a day and a time that exist.");
  const offsetMs = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const ms = Date.parse(plain) - offsetMs + (clock === undefined ? intoDayMs : 0);
  if (ms < 0) throw new InvalidArgumentError("Expected a time from 1970 on.");
  return new Date(Math.min(ms, YEAR_10000_MS - 1));
}
