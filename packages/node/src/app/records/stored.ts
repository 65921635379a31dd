/** The map of records, and what its keys, values and requests may be. */
import { canonicalExactJson, json, map, type Reader, utf8Text } from "@sealane/kv";
import { borrowedUtf8 } from "@sealane/wire";
import { isRecordKey, KEY_RULE } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { malformed, RequestError } from "../../base/errors.js";
import { assertTakesAnyData } from "../../base/tables.js";

/** The most records in one list. It also ends after this many bytes, and one more record. */
export const PAGE_RECORDS_MAX = 1_000;
export const PAGE_BYTES_MAX = 1_048_576;
/** The longest JSON text of a value. */
const VALUE_BYTES_MAX = 1_048_576;
/** The keys that nodes of 0.2.0 can read and remove. */
const ASCII_KEY = /^[A-Za-z0-9._~-]+$/;

export const records = map("records", { key: utf8Text, value: json((value) => value, { numbers: "exact" }) });

export function recordKey(text: string): string {
  if (isRecordKey(text)) return text;
  throw malformed(`A record's key has ${KEY_RULE}.`);
}

/** @returns borrowed bytes, which the transaction copies. @throws RequestError `too-large`. */
export function encodedValue(value: unknown): Uint8Array {
  const encoded = borrowedUtf8(canonicalExactJson(value));
  if (encoded.length <= VALUE_BYTES_MAX) return encoded;
  throw new RequestError("too-large", "A record holds at most 1 MiB of JSON. Split the value.");
}

/** @throws RequestError `malformed` while a node may be too old for this key. */
export function assertTakesKey(state: Reader, key: string): void {
  if (!ASCII_KEY.test(key)) assertTakesAnyData(state, "keys with other characters than A-Z a-z 0-9 . _ ~ -");
}

/** A body with one field. @param described - The value of that field as JSON Schema. */
export function bodyWith<Name extends string, T>(name: Name, field: shape.Shape<T>, described: object) {
  // The compiler does not see that the computed key is `Name`.
  const body = shape.object({ [name]: field }) as shape.Shape<Record<Name, T>>;
  const object = { type: "object", properties: { [name]: described }, required: [name], additionalProperties: false };
  return shape.asSchema(body, object);
}
