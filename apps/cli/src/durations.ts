/** Reads lengths of time, such as `30s` or `1h30m`. */
import { InvalidArgumentError } from "commander";

const UNITS = [
  [86_400_000, "d", "day", "days"],
  [3_600_000, "h", "hr", "hour", "hours"],
  [60_000, "m", "min", "minute", "minutes"],
  [1_000, "s", "sec", "second", "seconds"],
  [1, "ms", "millisecond", "milliseconds"],
] as const;
const PART = /^(\d{1,15})(?:\.(\d{1,3}))? ?([a-z]+) ?/;

/**
 * A parser for a flag.
 * @param unit - The unit of `min`, `max`, the result, and a number that has no unit of its own.
 */
export function duration(min: number, max: number, unit: "ms" | "s" = "ms"): (text: string) => number {
  const unitMs = unit === "s" ? 1_000 : 1;
  return (text) => {
    const value = /^\d+$/.test(text) ? Number(text) : millisecondsOf(text) / unitMs;
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    const range = `from ${durationText(min * unitMs)} to ${durationText(max * unitMs)}`;
    const plain = unit === "s" ? "seconds" : "milliseconds";
    throw new InvalidArgumentError(`Expected a time ${range}, such as 30s or 5m, or a whole number of ${plain}.`);
  };
}

/** A time in the largest unit that needs no fraction, such as "90s". */
export function durationText(ms: number): string {
  const [unitMs, name] = UNITS.find(([each]) => ms >= each && ms % each === 0) ?? [1, "ms"];
  return `${ms / unitMs}${name}`;
}

/** @returns NaN for anything else than numbers with units, the largest unit first. */
export function millisecondsOf(text: string): number {
  let sum = 0;
  let rest = text;
  let lastUnitMs = Infinity;
  do {
    const [part = "", whole = "", fraction = "", name] = PART.exec(rest) ?? [];
    const [unitMs = Infinity] = UNITS.find((unit) => unit.some((each) => each === name)) ?? [];
    // "1.000s" is a thousand seconds in half of the world.
    if (unitMs >= lastUnitMs || (fraction.length === 3 && Number(whole) > 0)) return Number.NaN;
    sum += Number(whole) * unitMs + (Number(fraction) * unitMs) / 10 ** fraction.length;
    rest = rest.slice(part.length);
    lastUnitMs = unitMs;
  } while (rest !== "");
  return sum;
}
