/** Turns the value of a record into JSON, after the option `schema` has checked it. */
import { fieldsOf, safeText } from "@sealane/wire";
import { type Schema, writeJson } from "@sealane/wire/api";
import { fieldName, isDate, issueText, type SchemaResult } from "@sealane/wire/internal";
import { malformed } from "./errors.js";
import { jsonText } from "./requests.js";

/** Only an asynchronous schema gives a promise. Other writes leave before their call returns. */
export type Soon<T> = T | Promise<T>;

/** @param what - Names the value in an error. @throws {ClientError} `malformed`. */
export type ValueWriter = (value: unknown, what: string) => Soon<string>;

/** @throws {ClientError} `malformed` unless the option is a Standard Schema. */
export function valueWriter(schema: Schema | undefined): ValueWriter {
  if (schema === undefined) return jsonText;
  if (typeof schema?.["~standard"]?.validate !== "function")
    throw malformed('"schema" must be a Standard Schema, such as one of Zod, Valibot or ArkType');
  return (given, what) => {
    // The caller may fill its object again before an asynchronous schema has answered.
    const copies = new Map<object, object>();
    const value = copyOf(given, copies);
    const result = schema["~standard"].validate(value);
    if (!isPromise(result)) return checkedText(value, result, what);
    // The copy shares the instances of classes with the caller.
    const shared = [...copies].flatMap(([original, copy]) => (original === copy ? [original] : []));
    const before = textOrNothing(shared);
    return result.then((checked) => {
      if (textOrNothing(shared) === before) return checkedText(value, checked, what);
      throw malformed(`the ${what} has changed while the schema checked it, so nothing was written. Pass a copy`);
    });
  };
}

function textOrNothing(value: unknown): string | undefined {
  try {
    return writeJson(value);
  } catch {
    return undefined; // A schema may turn it into JSON.
  }
}

export function when<T, R>(value: Soon<T>, use: (value: T) => R): Soon<R> {
  return isPromise(value) ? value.then(use) : use(value);
}

/** Jest gives a test its own classes, so `instanceof` could fail. */
export function isPromise<T>(value: Soon<T>): value is Promise<T> {
  return typeof value === "object" && typeof fieldsOf(value).then === "function";
}

/** Copies dates, bytes, lists and plain objects. `structuredClone` would take a `Decimal` apart. */
function copyOf(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value !== "object" || value === null) return value;
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === Date.prototype && isDate(value)) return new Date(value);
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value);
  if (!Array.isArray(value) && prototype !== null && Object.getPrototypeOf(prototype) !== null)
    copies.set(value, value);
  const known = copies.get(value);
  if (known !== undefined) return known;
  const copy = Array.isArray(value) ? value.slice() : { ...value };
  copies.set(value, copy);
  for (const [name, member] of Object.entries(copy)) Reflect.set(copy, name, copyOf(member, copies));
  return copy;
}

function checkedText(given: unknown, result: SchemaResult<unknown>, what: string): string {
  if (result.issues !== undefined) throw malformed(safeText(issueText(result.issues, what)), result.issues);
  const text = jsonText(result.value);
  const dropped = droppedField(given, result.value, []);
  if (dropped === undefined) return text;
  const name = safeText(fieldName(dropped));
  throw malformed(`the schema would drop the field "${name}" of the ${what}. Add it to the schema, or leave it out`);
}

/** Most libraries drop the fields that a schema does not name, and say nothing. */
function droppedField(given: unknown, kept: unknown, path: readonly PropertyKey[]): readonly PropertyKey[] | undefined {
  if (given === kept || !hasFields(given) || !hasFields(kept)) return undefined;
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined) continue;
    const inner = [...path, Array.isArray(given) ? Number(name) : name];
    const own = Object.hasOwn(kept, name) ? fieldsOf(kept)[name] : undefined;
    const dropped = own === undefined ? inner : droppedField(value, own, inner);
    if (dropped !== undefined) return dropped;
  }
  return undefined;
}

function hasFields(value: unknown): value is object {
  return typeof value === "object" && value !== null && !("toJSON" in value);
}
