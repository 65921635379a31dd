/** The members of our JSON documents. Each field writes and reads its value, in one spelling. */
import { base64, fieldsOf, formatTxId, fromBase64 } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import { DIGEST_BYTES } from "../merkle/tree.js";
import { SALT_BYTES } from "./preimages.js";

export interface Field<T> {
  /** @throws {TypeError} or {WireError} for an invalid value. */
  read(json: unknown): T;
  write(value: T): unknown;
}
export type TypeOf<F> = F extends Field<infer T> ? T : never;

export const text = textField((given) => given, String);
export const txId = textField(readTxId, formatTxId);
export const time = textField(
  (given) => (Date.parse(given) >= 0 ? Date.parse(given) : undefined),
  (ms) => new Date(ms).toISOString(),
);
export const bytes = textField(fromBase64, base64);
export const digest = bytesField(DIGEST_BYTES);
export const salt = bytesField(SALT_BYTES);
export const hashes = list(digest);
export const number = numberField(Number.MAX_SAFE_INTEGER);
export const count = numberField(0xffff_ffff);
export const yes: Field<true> = { read: (json) => json === true || invalid(), write: () => true };
export const flag: Field<boolean> = {
  read: (json) => (typeof json === "boolean" ? json : invalid()),
  write: (value) => value,
};

export function invalid(): never {
  throw new TypeError("invalid value");
}

export function textField<T>(read: (given: string) => T | undefined, write: (value: T) => string): Field<T> {
  return {
    read(json) {
      const value = typeof json === "string" ? read(json) : undefined;
      return value !== undefined && write(value) === json ? value : invalid();
    },
    write,
  };
}

function bytesField(length: number): Field<Uint8Array> {
  return {
    read(json) {
      const value = typeof json === "string" ? fromBase64(json) : undefined;
      return value?.length === length ? value : invalid();
    },
    write: base64,
  };
}

function numberField(max: number): Field<number> {
  const fits = (json: unknown): json is number => Number.isInteger(json) && Number(json) >= 0 && Number(json) <= max;
  return { read: (json) => (fits(json) ? json : invalid()), write: (value) => value };
}

export function optional<T>(field: Field<T>): Field<T | undefined> {
  return {
    read: (json) => (json === undefined ? undefined : field.read(json)),
    write: (value) => (value === undefined ? undefined : field.write(value)),
  };
}

export function list<T>(item: Field<T>): Field<readonly T[]> {
  return {
    read: (json) => (Array.isArray(json) ? json.map((each) => item.read(each)) : invalid()),
    write: (values) => values.map((each) => item.write(each)),
  };
}

export type Members<Fields> = { readonly [Name in keyof Fields]: TypeOf<Fields[Name]> };
type Required<T> = { [Name in keyof T]: undefined extends T[Name] ? never : Name }[keyof T];
export type Struct<T> = Pick<T, Required<T>> & Partial<T>;

/** It writes its members in the order of RFC 8785, so that nothing has to sort them again. */
export function object<Fields extends Record<string, Field<unknown>>>(fields: Fields): Field<Struct<Members<Fields>>> {
  return objectInOrder(Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1))) as Fields); // the same members
}

/** Version 1 of pages is signed with its members in the order of their definition. */
export function objectInOrder<Fields extends Record<string, Field<unknown>>>(
  fields: Fields,
): Field<Struct<Members<Fields>>> {
  const entries = Object.entries(fields);
  const convert = (from: Readonly<Record<string, unknown>>, way: "read" | "write"): Record<string, unknown> => {
    const to: Record<string, unknown> = {};
    for (const [name, field] of entries) to[name] = field[way](from[name]);
    return to;
  };
  return {
    read(json) {
      if (typeof json !== "object" || json === null || Array.isArray(json)) return invalid();
      if (Object.keys(json).some((name) => !Object.hasOwn(fields, name))) return invalid();
      return convert(fieldsOf(json), "read") as Struct<Members<Fields>>; // each field has checked its member
    },
    write: (value) => convert(fieldsOf(value), "write"),
  };
}
