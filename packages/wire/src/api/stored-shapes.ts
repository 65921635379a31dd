/**
 * The shapes with which a node reads its own tables and files. They need no size limits, because
 * the table or file has one. Every program that opens a ledger loads these shapes, and a schema
 * library would take longer to load than the ledger.
 */
import type { Schema } from "./schema.js";
import { fieldsIn, integer, list, Misfit, type Shape, text, within } from "./shape.js";

export { NodeIdText as nodeId, SeqnoNumber as seqno, Sha256Text as sha256, ViewNumber as view } from "./document.js";
export {
  boolean,
  integer,
  json,
  knownFields,
  list,
  Misfit,
  nullable,
  object,
  oneOf,
  openObject,
  optional,
  type Shape,
  type TypeOf,
  text,
} from "./shape.js";

const NO_LIMIT = Number.MAX_SAFE_INTEGER;
/** An error message quotes at most this much of the name of an unknown field. */
const NAME_CHARS_MAX = 40;
const BASE64 = /^[0-9A-Za-z+/]*={0,2}$/;

export const anyText: Shape<string> = /* @__PURE__ */ text(NO_LIMIT, undefined, "expected a text");

export const base64: Shape<string> = /* @__PURE__ */ text(
  NO_LIMIT,
  (value) => value.length % 4 === 0 && BASE64.test(value),
  "expected base64 text",
);

export const anyInteger: Shape<number> = /* @__PURE__ */ integer(-NO_LIMIT);

export const number: Shape<number> = (value) => {
  if (typeof value === "number" && Number.isFinite(value)) return value;
  throw new Misfit("expected a number");
};

/* @__NO_SIDE_EFFECTS__ */
export function anyList<T>(item: Shape<T>): Shape<readonly T[]> {
  return list(item, NO_LIMIT);
}

/** An object whose fields all have the same shape. */
/* @__NO_SIDE_EFFECTS__ */
export function byName<Name extends string, T>(name: Shape<Name>, item: Shape<T>): Shape<Readonly<Record<Name, T>>> {
  return (value) => {
    const fields = Object.entries(fieldsIn(value)).map(([key, each]) => [name(key), within(key, item, each)]);
    return Object.fromEntries(fields);
  };
}

/* @__NO_SIDE_EFFECTS__ */
export function either<A, B>(first: Shape<A>, second: Shape<B>): Shape<A | B> {
  return (value) => {
    try {
      return first(value);
    } catch {
      return second(value);
    }
  };
}

/**
 * Makes a schema for an endpoint.
 * @param described - Describes the shape in JSON Schema, for OpenAPI.
 */
export function asSchema<T>(shape: Shape<T>, described: Readonly<Record<string, unknown>> = {}): Schema<T> {
  const validate = (value: unknown) => {
    try {
      return { value: shape(value) };
    } catch (error) {
      if (!(error instanceof Misfit)) throw error;
      const name = error.unknownField?.slice(0, NAME_CHARS_MAX);
      const message = name === undefined ? error.message : `it has an unknown field ${JSON.stringify(name)}`;
      return { issues: [{ message, path: error.path }] };
    }
  };
  const jsonSchema = { input: () => described, output: () => described };
  return { "~standard": { version: 1, vendor: "sealane", validate, jsonSchema } };
}
