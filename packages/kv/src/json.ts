/** JSON with exactly one text for each value: without white space, and with sorted keys. */
import { Decimal } from "@sealane/wire/api";
import { numberText } from "@sealane/wire/internal";
import { KvError } from "./errors.js";
import { JSON_DEPTH_MAX } from "./limits.js";

/** Searching for these characters takes a fraction of the time that `JSON.stringify` needs. */
const NEEDS_ESCAPE = /[^ !#-[\]-\ud7ff\ue000-\uffff]/;

/**
 * Returns what `JSON.stringify` returns, but with the keys of each object in ascending order.
 * @param value - null, a boolean, a finite number, a string, an array or a plain object. Properties
 * that are undefined are left out.
 * @throws {KvError} `malformed` for any other value, and for nesting deeper than `JSON_DEPTH_MAX`.
 */
export function canonicalJson(value: unknown): string {
  return write(value, 0, false);
}

/**
 * Like `canonicalJson`, but it also writes a `bigint`, a `Decimal`, and the sign of -0. A `number`
 * beyond 2^53 gets an exponent, so that it does not return as a `bigint`.
 */
export function canonicalExactJson(value: unknown): string {
  return write(value, 0, true);
}

function write(value: unknown, depth: number, isExact: boolean): string {
  if (depth > JSON_DEPTH_MAX) throw new KvError("malformed", `JSON may nest at most ${JSON_DEPTH_MAX} deep`);
  if (typeof value === "string") return NEEDS_ESCAPE.test(value) ? JSON.stringify(value) : `"${value}"`;
  if (value === null || typeof value === "boolean") return String(value);
  if (typeof value === "number" && Number.isFinite(value)) return isExact ? numberText(value) : String(value);
  if (Array.isArray(value)) return writeArray(value, depth, isExact);
  if (typeof value === "object" && isPlain(value)) return writeObject(value, depth, isExact);
  if (typeof value === "bigint" || value instanceof Decimal) {
    if (isExact) return String(value);
    throw new KvError("malformed", 'a bigint or a Decimal needs the codec json(parse, { numbers: "exact" })');
  }
  throw new KvError("malformed", `JSON cannot represent this ${typeof value}`);
}

// Both functions extend one string. Building a list and joining it takes several times as long, and
// strangers choose how long it is.

function writeArray(items: readonly unknown[], depth: number, isExact: boolean): string {
  if (Object.keys(items).length > items.length)
    throw new KvError("malformed", "JSON cannot represent an array with named members. Copy it with `[...array]`");
  let text = "";
  for (const item of items) text += `${text === "" ? "[" : ","}${write(item, depth + 1, isExact)}`;
  return text === "" ? "[]" : `${text}]`;
}

function writeObject(members: object, depth: number, isExact: boolean): string {
  let text = "";
  for (const name of Object.keys(members).sort()) {
    const member: unknown = Reflect.get(members, name);
    if (member === undefined) continue;
    text += `${text === "" ? "{" : ","}${JSON.stringify(name)}:${write(member, depth + 1, isExact)}`;
  }
  return text === "" ? "{}" : `${text}}`;
}

/** Instances of classes are refused, because parsing their JSON would not give them back. */
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/**
 * Whether a schema has kept all of a value. It may add members, as a default does.
 * @param written - A value that `canonicalExactJson` takes.
 */
export function isKeptIn(written: unknown, read: unknown): boolean {
  if (written === undefined) return true;
  if (typeof written === "number" || typeof written === "bigint" || written instanceof Decimal)
    return typeof read !== "string" && (String(written) === String(read) || Number(written) === Number(read));
  if (typeof written !== "object" || written === null) return written === read;
  if (typeof read !== "object" || read === null) return false;
  if (Array.isArray(written) && !(Array.isArray(read) && read.length === written.length)) return false;
  return Object.entries(written).every(([name, member]) => isKeptIn(member, Reflect.get(read, name)));
}
