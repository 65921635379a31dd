/**
 * Numbers in JSON that JavaScript's `number` cannot hold, such as 64-bit ids and long decimals.
 * `JSON.parse` rounds them, and not every runtime shows a reviver their digits.
 */
import { WireError } from "../base/errors.js";
import { parseJson } from "./document.js";

/** RFC 8259 §6. The groups are the digits before and after the point, and the exponent. */
const NUMBER = /^-?(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/;
const WHOLE = /^-?\d+$/;
/** A double keeps every number that has at most 15 digits and no exponent. */
const LONG = /(?:^|[\s,:[])-?(?:[\d.]{16}|[\d.]+[eE])/;
/** Finds the start of a string, or a whole number that may be too long, in valid JSON. */
const QUOTE_OR_LONG = /"|-?(?<![\d.])\d(?:[\d.]{15}|[\d.]*[eE])[\d.eE+-]*/g;
/** With this many digits, C, Python and PostgreSQL print a double so that it reads back. */
const DOUBLE_DIGITS = 17;

/**
 * A number with more digits than a `number` keeps. JSON gets its text without quotes.
 * @example
 * await client.put("price", { amount: new Decimal("99999999999999.99") });
 */
export class Decimal {
  readonly text: string;

  /** @throws {RangeError} when the text is not a number as JSON writes it. */
  constructor(text: string) {
    if (typeof text !== "string" || !NUMBER.test(text)) throw new RangeError('expected a number, such as "-12.5"');
    this.text = text;
    Object.freeze(this);
  }

  toString(): string {
    return this.text;
  }

  /**
   * `JSON.stringify` cannot write the number, so it writes a string with all digits. The type is
   * what a client gets when a handler returns a `Decimal`, because `Serialized` takes it from here.
   */
  toJSON(): string | number | bigint | Decimal {
    return this.text;
  }

  /** Arithmetic uses the nearest `number`. */
  valueOf(): number {
    return Number(this.text);
  }
}

/**
 * Makes a value from the text of a number that is long or has an exponent. If it returns a
 * `number`, that is `Number(text)`.
 */
export type NumberReader = (text: string) => number | bigint | Decimal;

/** Keeps all digits. Whole numbers beyond 2^53 become a `bigint`, and long decimals a `Decimal`. */
export const exactNumber: NumberReader = (text) => {
  const number = Number(text);
  if (WHOLE.test(text) && Number.isFinite(number)) return Number.isSafeInteger(number) ? number : BigInt(text);
  return isSame(text, String(number)) ? number : new Decimal(text);
};

/** Writes a finite number so that `exactNumber` returns that very `number`, and no `bigint`. */
export function numberText(number: number): string {
  if (Object.is(number, -0)) return "-0";
  return Math.abs(number) > Number.MAX_SAFE_INTEGER ? number.toExponential() : String(number);
}

/** Returns a `number` if the text is a way to write one. Otherwise it keeps all digits. */
export const plainNumber: NumberReader = (text) => (isDouble(text) ? Number(text) : exactNumber(text));

/** @throws {WireError} `malformed` unless the text is a way to write a `number`. */
export const onlyNumber: NumberReader = (text) => {
  if (isDouble(text)) return Number(text);
  throw new WireError("malformed", "a number has more digits than a double keeps: round it, or send it as text");
};

/**
 * Parses JSON from a sender that has proven who it is, and rounds no number.
 * @throws {WireError} `malformed` when it is not JSON, and what `read` throws.
 */
export function parseJsonNumbers(text: string, read: NumberReader): unknown {
  const value = parseJson(text);
  if (!LONG.test(text)) return value;
  // A second text has a string in the place of each number that must not be rounded.
  const kept: unknown[] = [];
  let marked = "";
  let copied = 0;
  const tokens = new RegExp(QUOTE_OR_LONG);
  for (let found = tokens.exec(text); found !== null; found = tokens.exec(text)) {
    if (found[0] === '"') {
      tokens.lastIndex = endOfString(text, found.index) + 1;
      continue;
    }
    const number = read(found[0]);
    if (typeof number === "number") continue;
    marked += `${text.slice(copied, found.index)}"${kept.push(number) - 1}"`;
    copied = tokens.lastIndex;
  }
  return kept.length === 0 ? value : restore(value, JSON.parse(marked + text.slice(copied)), kept);
}

/**
 * Puts the exact numbers back. `marked` has a string wherever `value` has a rounded number, so a
 * real string is never mistaken for a mark. The search is not recursive, because deep nesting would
 * overflow the stack.
 */
function restore(value: unknown, marked: unknown, kept: readonly unknown[]): unknown {
  const root = [value];
  const open: [object, unknown][] = [[root, [marked]]];
  for (let pair = open.pop(); pair !== undefined; pair = open.pop()) {
    // Both come from `JSON.parse` and have the same members, so they can be read by name.
    const [members, marks] = pair as [Record<string, unknown>, Record<string, unknown>];
    for (const name of Array.isArray(members) ? members.keys() : Object.keys(members)) {
      const member = members[name];
      const mark = marks[name];
      if (typeof member === "number" && typeof mark === "string") members[name] = kept[Number(mark)];
      else if (typeof member === "object" && member !== null) open.push([member, mark]);
    }
  }
  return root[0];
}

/**
 * @returns the index of the closing quote. It is after the end of the text if the quote is missing.
 */
export function endOfString(text: string, start: number): number {
  for (let quote = text.indexOf('"', start + 1); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(quote - 1 - backslashes) === 0x5c) backslashes += 1;
    if (backslashes % 2 === 0) return quote; // otherwise the last one escapes the quote
  }
  return text.length;
}

/** Whether a program that has this double in memory could have written the text. */
function isDouble(text: string): boolean {
  const number = Number(text);
  if (WHOLE.test(text)) return String(number) === text;
  if (isSame(text, String(number))) return true;
  // 36028797018963968.0 is such a text too. But it may be an id, which would come back as …970.
  return (!Number.isInteger(number) || /e/i.test(text)) && isSame(text, number.toPrecision(DOUBLE_DIGITS));
}

/** Whether two texts with the same sign have the same value, as 1.50 and 15e-1 do. */
function isSame(a: string, b: string): boolean {
  return a === b || scientific(a) === scientific(b);
}

function scientific(text: string): string {
  const [, whole, fraction = "", exponent = "0"] = NUMBER.exec(text) ?? [];
  if (whole === undefined) return text; // Infinity
  const digits = whole + fraction;
  const first = digits.search(/[1-9]/);
  if (first < 0) return "0";
  let end = digits.length;
  while (digits[end - 1] === "0") end -= 1;
  return `${digits.slice(first, end)}e${Number(exponent) + whole.length - first}`;
}
