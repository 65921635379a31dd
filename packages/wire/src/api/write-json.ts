/**
 * Writes JSON without silently changing a value. `JSON.stringify` writes a `Set` as `{}` and `NaN`
 * as `null`, leaves functions out, and cannot write long numbers.
 */

import { WireError } from "../base/errors.js";
import { fieldsOf, isDate } from "../base/unknown.js";
import { Decimal } from "./json-numbers.js";
import { fieldName } from "./schema.js";

/** A value that nests deeper most likely contains itself. */
const DEPTH_MAX = 1_000;

/**
 * Returns what `JSON.stringify` returns: it calls `toJSON`, and leaves out members that are
 * undefined. It also writes a `bigint`, a `Decimal` and -0.
 * @param missingItem - What to write for an item of an array that is undefined. Default: refuse it.
 *   With `null`, a function counts as undefined, because a handler's answer may have methods.
 * @throws {WireError} `malformed` for a value that JSON cannot keep. The message names the field.
 */
export function writeJson(value: unknown, missingItem?: "null"): string {
  if (isOrdinary(value, 0)) return JSON.stringify(value);
  const path: (string | number)[] = [];

  function refuse(what: string): never {
    const where = path.length === 0 || path.length > DEPTH_MAX ? "" : ` in the field "${fieldName(path)}"`;
    throw new WireError("malformed", `JSON cannot keep ${what}${where}`);
  }

  function within(name: string | number, part: unknown): string | undefined {
    if (path.push(name) > DEPTH_MAX) refuse("a value that contains itself or nests too deep");
    const text = write(part) ?? (typeof name === "number" ? (missingItem ?? refuse("undefined")) : undefined);
    path.pop();
    return text;
  }

  function write(given: unknown): string | undefined {
    if (given instanceof Decimal) return given.text;
    if (isDate(given) && Number.isNaN(given.getTime())) refuse("an invalid Date");
    // As in `JSON.stringify`, a bigint can inherit the method too. Any field may be read.
    const toJSON = (given as { readonly toJSON?: unknown } | null | undefined)?.toJSON;
    const part: unknown = typeof toJSON === "function" ? toJSON.call(given, `${path.at(-1) ?? ""}`) : given;
    if (part === undefined || (typeof part === "function" && missingItem !== undefined)) return undefined;
    if (Array.isArray(part)) return `[${Array.from(part, (item, index) => within(index, item)).join()}]`;
    const kind = Object.prototype.toString.call(part).slice("[object ".length, -1);
    if (/^(String|Boolean|Null)$/.test(kind)) return JSON.stringify(part);
    if (kind === "BigInt") return `${part}`;
    if (kind === "Number") {
      if (!Number.isFinite(Number(part))) refuse(`${part}`);
      return Object.is(part, -0) ? "-0" : `${part}`;
    }
    if (kind !== "Object" && kind !== "Module") refuse(`a value of the type ${kind}`);
    const members = Object.entries(fieldsOf(part)).flatMap(([name, member]) => {
      const text = within(name, member);
      return text === undefined ? [] : `${JSON.stringify(name)}:${text}`;
    });
    if (members.length === 0 && missingItem !== undefined && hasGetters(part)) refuse("a class with only getters");
    return `{${members.join()}}`;
  }

  return write(value) ?? refuse("undefined");
}

/** JSON leaves out the getters of a class. One that keeps its data private would arrive as `{}`. */
function hasGetters(value: unknown): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  const members = Object.values(Object.getOwnPropertyDescriptors(prototype));
  return members.some(({ get }) => get !== undefined) || hasGetters(prototype);
}

/**
 * Whether `JSON.stringify` writes this value correctly. Even with this check, it is faster than
 * `write`.
 */
function isOrdinary(value: unknown, depth: number): boolean {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return true;
  if (typeof value === "number") return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== "object" || depth > DEPTH_MAX) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isOrdinary(item, depth + 1)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const name in value) {
    const member: unknown = value[name as keyof object]; // the loop gives only its names
    if (member !== undefined && !isOrdinary(member, depth + 1)) return false;
  }
  return true;
}
