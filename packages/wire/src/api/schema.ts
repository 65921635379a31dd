/**
 * Checks values with the schemas of an application. Any library that implements Standard Schema
 * (https://standardschema.dev, version 1) can make them: zod from 3.24 on, valibot from 1.0 on,
 * arktype from 2.0 on, Yup, and others. This is only the interface, so it needs none of
 * them.
 */

import { WireError } from "../base/errors.js";
import { fieldsOf } from "../base/unknown.js";

/** The part of a library's message that an error keeps. The message may quote the whole value. */
const MESSAGE_CHARS_MAX = 300;

/** `Input` is what a schema accepts, and `Output` is what it makes of that. */
export interface Schema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    /**
     * Describes the values as JSON Schema, if the library can (Standard JSON Schema, version 1). It
     * throws when JSON Schema cannot describe them.
     */
    readonly jsonSchema?: {
      readonly input: (options: { readonly target: "draft-2020-12" }) => Readonly<Record<string, unknown>>;
      readonly output: (options: { readonly target: "draft-2020-12" }) => Readonly<Record<string, unknown>>;
    };
    /** Exists only for the compiler. */
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

export type SchemaResult<Output> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] };

export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/**
 * Returns what the schema makes of a value.
 * @param what - Names the value in the error, for example "body".
 * @throws {WireError} `malformed` with one sentence that names the first wrong field. It may quote
 * the value, so show it only to the sender.
 * @throws {TypeError} when the schema is asynchronous. Nothing that uses this function can wait.
 */
export function applySchema<Output>(schema: Schema<unknown, Output>, value: unknown, what: string): Output {
  const result = schemaResult(schema, value);
  if (result instanceof Promise) {
    result.catch(() => {}); // an unhandled rejection would end the process
    throw new TypeError(`the schema of the ${what} throws or is asynchronous: use one that checks at once`);
  }
  if (result.issues === undefined) return result.value;
  throw new WireError("malformed", issueText(result.issues, what));
}

/** One sentence that names the first wrong field. */
export function issueText([issue]: readonly SchemaIssue[], what: string): string {
  const where = fieldName((issue?.path ?? []).map((part) => (typeof part === "object" ? part.key : part)));
  const why = issue?.message.replace("Invalid input: ", "").slice(0, MESSAGE_CHARS_MAX) ?? "it does not fit the schema";
  return `${where === "" ? "" : `the field "${where}" of `}the ${what} is wrong: ${why}`;
}

/** The part of a schema of Yup that checks at once. */
interface YupSchema<Output> {
  validateSync(value: unknown, options: { readonly disableStackTrace: boolean }): Output;
}

/** Yup's Standard Schema always returns a promise, so its own method checks the value. */
export function schemaResult<Output>(
  schema: Schema<unknown, Output> & Partial<YupSchema<Output>>,
  value: unknown,
): SchemaResult<Output> | Promise<SchemaResult<Output>> {
  const standard = schema["~standard"];
  if (standard.vendor !== "yup" || schema.validateSync === undefined) return standard.validate(value);
  try {
    return { value: schema.validateSync(value, { disableStackTrace: true }) };
  } catch (error) {
    const { name, message, path } = fieldsOf(error);
    if (name !== "ValidationError") throw error;
    return { issues: [{ message: String(message), path: path ? [String(path)] : [] }] };
  }
}

/** Writes the path to a field as in JavaScript: `items[0].name`. */
export function fieldName(path: readonly PropertyKey[]): string {
  let name = "";
  for (const part of path) {
    if (typeof part === "number") name += `[${part}]`;
    else name += name === "" ? String(part) : `.${String(part)}`;
  }
  return name;
}
