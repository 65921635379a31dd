/**
 * Reads JSON from senders that have not proven who they are. `JSON.parse` alone changes some
 * values: it drops digits of large numbers, turns 1e999 into infinity, and keeps only the last of
 * two members with the same name. This reader returns exactly what the sender wrote, or refuses it.
 *
 * It counts the values before it parses them. The time to parse and check JSON depends on their
 * number, not on the bytes: 1 MiB of `[[],[],…]` has 350,000 values, and could stop a node for
 * seconds.
 */
import { fromUtf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { parseJson } from "./document.js";
import { Decimal, endOfString, type NumberReader, onlyNumber, parseJsonNumbers } from "./json-numbers.js";

/**
 * The most values in one text. Arrays, objects and member names count too. V8 needs up to 1 µs for
 * each, so a node parses, encodes and stores the worst text within 200 ms. A track of 11,000
 * points with five fields each fits.
 */
export const JSON_VALUES_MAX = 131_072;
/**
 * How deep arrays and objects may nest. A stored value may nest 100 deep, and a request wraps an
 * object around it.
 */
export const JSON_TEXT_DEPTH_MAX = 101;

/** Without an exponent, a shorter number is within the range of a double. */
const RANGE_DIGITS = 300;
/** Matches a number, `true`, `false` or `null`: everything up to the next special character. */
const SCALAR = /[^\t\n\r ,:"[\]{}]+/y;

/**
 * Parses JSON, given as text or as UTF-8 bytes. It rounds no number.
 * @param readNumber - The default refuses numbers with more digits than a double keeps.
 * `exactNumber` keeps them.
 * @throws {WireError} `too-large` above the two limits, before anything is parsed; `utf8` when the
 * bytes are not text; `malformed` for
 *   - text that is not JSON,
 *   - a number that would lose digits, or one outside the range of a double,
 *   - an object with two members of the same name,
 *   - a member named `__proto__`, because assigning it would set the prototype.
 */
export function parseExactJson(json: string | Uint8Array, readNumber: NumberReader = onlyNumber): unknown {
  const text = typeof json === "string" ? json : fromUtf8(json);
  const { names, hasScalars } = survey(text);
  const value = hasScalars ? parseJsonNumbers(text, (number) => readNumber(inRange(number))) : parseJson(text);
  if (names > 0 && countNames(value) < names) throw malformed("an object has two members with the same name");
  return value;
}

/**
 * Counts in one pass. The counts are only right if the text is JSON, which `JSON.parse` checks
 * later.
 * @returns the number of members in all objects together, and whether there may be a number.
 */
function survey(text: string): { readonly names: number; readonly hasScalars: boolean } {
  let values = 0;
  let names = 0;
  let depth = 0;
  let hasScalars = false;
  for (let index = 0; index < text.length; index++) {
    switch (text.charCodeAt(index)) {
      case 0x09: // white space and commas
      case 0x0a:
      case 0x0d:
      case 0x20:
      case 0x2c:
        continue;
      case 0x3a: // a colon follows every name
        names += 1;
        continue;
      case 0x5d: // ] and }
      case 0x7d:
        depth -= 1;
        continue;
      case 0x5b: // [ and {
      case 0x7b:
        depth += 1;
        break;
      case 0x22:
        index = endOfString(text, index);
        break;
      default: {
        hasScalars = true;
        SCALAR.lastIndex = index;
        SCALAR.test(text);
        index = SCALAR.lastIndex - 1;
      }
    }
    values += 1;
    if (values > JSON_VALUES_MAX) {
      throw new WireError("too-large", `the JSON has more than ${JSON_VALUES_MAX} values and names: send it in parts`);
    }
    if (depth > JSON_TEXT_DEPTH_MAX) {
      throw new WireError("too-large", `the JSON nests more than ${JSON_TEXT_DEPTH_MAX} deep: make it flatter`);
    }
  }
  return { names, hasScalars };
}

/** Most programs could not read a number outside this range, so nobody may store one. */
function inRange(text: string): string {
  if (text.length < RANGE_DIGITS && !/e/i.test(text)) return text;
  const number = Number(text);
  const becameZero = number === 0 && /^[-.0]*[1-9]/.test(text);
  if (Number.isFinite(number) && !becameZero) return text;
  throw malformed("a number is outside the range of a double: send it as text");
}

/** Counts the members of all objects in a parsed value. */
function countNames(value: unknown): number {
  if (typeof value !== "object" || value === null || value instanceof Decimal) return 0;
  let names = 0;
  if (Array.isArray(value)) {
    for (const item of value) names += countNames(item);
    return names;
  }
  for (const name of Object.keys(value)) {
    if (name === "__proto__") throw malformed('an object has a member named "__proto__": choose another name');
    names += 1 + countNames(Reflect.get(value, name));
  }
  return names;
}

function malformed(message: string): WireError {
  return new WireError("malformed", message);
}
