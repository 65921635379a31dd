/**
 * Reads JSON from senders that have not proven who they are. `JSON.parse` alone changes some
 * values: it drops digits of large numbers, turns 1e999 into infinity, and keeps only the last of
 * two members with the same name. This reader returns exactly what the sender wrote, or refuses it.
 *
 * It counts the values before it parses them. The time to parse and check JSON depends on their
 * number, not on the bytes: 1 MiB of `[[],[],…]` has 350,000 values, and could stop a node for
 * seconds.
 */
import { fromUtf8 } from "../bytes.js";
import { WireError } from "../errors.js";
import { parseJson } from "./document.js";

/**
 * The most values in one text. Arrays, objects and member names count too. V8 needs up to 1 µs for
 * each, so a node parses, encodes and stores the worst text within 50 ms.
 */
export const JSON_VALUES_MAX = 32_768;
/**
 * How deep arrays and objects may nest. A stored value may nest 100 deep, and a request wraps an
 * object around it.
 */
export const JSON_TEXT_DEPTH_MAX = 101;

/** A double represents every whole number with this many digits exactly. */
const EXACT_DIGITS = 15;
/** Matches a number, `true`, `false` or `null`: everything up to the next special character. */
const SCALAR = /[^\t\n\r ,:"[\]{}]+/y;
const EXPONENT = /\d[eE]/;

/**
 * Parses JSON, given as text or as UTF-8 bytes. Whole numbers keep every digit. Other numbers
 * become the nearest double, as usual in JavaScript.
 * @throws {WireError} `too-large` above the two limits, before anything is parsed; `utf8` when the
 * bytes are not text; `malformed` for
 *   - text that is not JSON,
 *   - a whole number that would lose digits, or a number outside the range of a double,
 *   - an object with two members of the same name,
 *   - a member named `__proto__`, because assigning it would set the prototype.
 */
export function parseExactJson(json: string | Uint8Array): unknown {
  const text = typeof json === "string" ? json : fromUtf8(json);
  const { names, numbers } = survey(text);
  const value = parseJson(text);
  for (const number of numbers) requireExact(number);
  if (names > 0 && countNames(value) < names) throw malformed("an object has two members with the same name");
  return value;
}

interface Survey {
  /** The number of members in all objects together. */
  readonly names: number;
  /** The texts of the numbers that a double may not represent. */
  readonly numbers: readonly string[];
}

/**
 * Counts in one pass. The counts are only right if the text is JSON, which `JSON.parse` checks
 * later.
 */
function survey(text: string): Survey {
  const numbers: string[] = [];
  let [values, names, depth] = [0, 0, 0];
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
        SCALAR.lastIndex = index;
        SCALAR.test(text);
        const scalar = text.slice(index, SCALAR.lastIndex);
        if (scalar.length > EXACT_DIGITS || EXPONENT.test(scalar)) numbers.push(scalar);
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
  return { names, numbers };
}

/**
 * @returns the index of the closing quote. It is after the end of the text if the quote is missing.
 */
function endOfString(text: string, start: number): number {
  for (let quote = text.indexOf('"', start + 1); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(quote - 1 - backslashes) === 0x5c) backslashes += 1;
    if (backslashes % 2 === 0) return quote; // otherwise the last one escapes the quote
  }
  return text.length;
}

function requireExact(text: string): void {
  const number = Number(text);
  const isWhole = /^-?\d+$/.test(text);
  if (isWhole && String(number) !== text) {
    throw malformed("a whole number has more digits than JSON programs keep: send it as text");
  }
  const becameZero = number === 0 && /^[-.0]*[1-9]/.test(text);
  if (becameZero || !Number.isFinite(number))
    throw malformed("a number is outside the range of a double: send it as text");
}

/** Counts the members of all objects in a parsed value. */
function countNames(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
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
