/// <reference lib="es2026.json" />
/**
 * Writes JSON without silently changing a value. `JSON.stringify` writes a `Set` as `{}` and `NaN`
 * as `null`, leaves functions out, and cannot write long numbers.
 */

import { WireError } from "../base/errors.js";
import { fieldsOf, isDate } from "../base/unknown.js";
import { Decimal, numberText } from "./json-numbers.js";
import { fieldName } from "./schema.js";

/** A value that nests deeper most likely contains itself. */
const DEPTH_MAX = 1_000;
/** Only the source of a class shows its private fields, where it uses them. */
const PRIVATE_FIELD = /\bthis\s*\.\s*#/;

/** For each prototype, whether its instances have data that JSON does not see. */
const hiding = new WeakMap<object, boolean>();

/**
 * Returns what `JSON.stringify` returns: it calls `toJSON`, and leaves out members that are
 * undefined. It also writes a `bigint`, a `Decimal` and -0. A `number` beyond 2^53 gets an
 * exponent, so that a reader can tell it from a `bigint`.
 * @param missingItem - What to write for an item of an array that is undefined. Default: refuse it.
 *   With `null`, a function counts as undefined, because a handler's answer may have methods.
 * @throws {WireError} `malformed` for a value that JSON cannot keep. The message names the field.
 */
export function writeJson(value: unknown, missingItem?: "null"): string {
  if (isOrdinary(value, 0)) return JSON.stringify(value);
  const path: (string | number)[] = [];

  const isStored = missingItem === undefined;

  function refuse(what: string, advice = ""): never {
    const where = path.length === 0 || path.length > DEPTH_MAX ? "" : ` in the field "${fieldName(path)}"`;
    throw new WireError("malformed", `JSON cannot keep ${what}${where}${advice && `. ${advice}`}`);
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
    // The `toJSON` of a Buffer gives an object that nothing turns into bytes again.
    if (isStored && ArrayBuffer.isView(given))
      refuse(`a value of the type ${kindOf(given)}`, 'Store bytes as text, such as `buffer.toString("base64")`');
    // As in `JSON.stringify`, a bigint can inherit the method too. Any field may be read.
    const toJSON = (given as { readonly toJSON?: unknown } | null | undefined)?.toJSON;
    const part: unknown = typeof toJSON === "function" ? toJSON.call(given, `${path.at(-1) ?? ""}`) : given;
    if (part === undefined || (typeof part === "function" && missingItem !== undefined)) return undefined;
    if (isStored && Array.isArray(part) && hasNamedMembers(part))
      refuse("an array with named members", "Copy its items with `[...array]`, or store an object");
    if (Array.isArray(part)) return `[${Array.from(part, (item, index) => within(index, item)).join()}]`;
    const kind = kindOf(part);
    if (/^(String|Boolean|Null)$/.test(kind)) return JSON.stringify(part);
    if (kind === "BigInt") return `${part}`;
    if (kind === "Number") {
      if (!Number.isFinite(Number(part))) refuse(`${part}`);
      return numberText(Number(part));
    }
    if (JSON.isRawJSON(part)) refuse("the result of JSON.rawJSON", "For a long number, use a bigint or a Decimal");
    if (kind !== "Object" && kind !== "Module") refuse(`a value of the type ${kind}`);
    const members = Object.entries(fieldsOf(part)).flatMap(([name, member]) => {
      const text = within(name, member);
      return text === undefined ? [] : `${JSON.stringify(name)}:${text}`;
    });
    // A handler's answer may leave out what a class only computes, unless nothing else is left.
    if ((isStored || members.length === 0) && hidesData(Object.getPrototypeOf(part)))
      refuse("a class with getters or private fields", "Give the class a method `toJSON`, or use a plain object");
    return `{${members.join()}}`;
  }

  return write(value) ?? refuse("undefined");
}

function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function hasNamedMembers(items: readonly unknown[]): boolean {
  return Object.keys(items).length > items.length;
}

/** JSON leaves out getters, private fields and inherited values. */
function hidesData(prototype: object | null): boolean {
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  let hides = hiding.get(prototype);
  if (hides === undefined) {
    hides =
      Object.values(Object.getOwnPropertyDescriptors(prototype)).some(({ get, value, enumerable }) =>
        typeof value === "function"
          ? PRIVATE_FIELD.test(Function.prototype.toString.call(value))
          : get !== undefined || (enumerable && value !== undefined),
      ) || hidesData(Object.getPrototypeOf(prototype));
    hiding.set(prototype, hides);
  }
  return hides;
}

/**
 * Whether `JSON.stringify` writes this value correctly. Even with this check, it is faster than
 * `write`.
 */
function isOrdinary(value: unknown, depth: number): boolean {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return true;
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER && !Object.is(value, -0);
  if (typeof value !== "object" || depth > DEPTH_MAX) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isOrdinary(item, depth + 1)) return false;
    return !hasNamedMembers(value);
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const name in value) {
    const member: unknown = value[name as keyof object]; // the loop gives only its names
    if (member !== undefined && !isOrdinary(member, depth + 1)) return false;
  }
  return true;
}
