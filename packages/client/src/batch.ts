/** Makes the request of `putMany`. */
import { fieldsOf } from "@sealane/wire";
import { BATCH_RECORDS_MAX } from "@sealane/wire/api";
import { ANY, type Known } from "@sealane/wire/internal";
import { malformed } from "./errors.js";
import type { PutManyOptions } from "./interface.js";
import { refuseUnknown } from "./known-options.js";
import { recordKey, txIdText, withQuery } from "./requests.js";
import { isPromise, type Soon, type ValueWriter, when } from "./values.js";

const FIELDS: Known = { key: ANY, value: ANY, remove: [true], if: ANY };
const FORMS = "a batch is a list of [key, value], { key, value, if } or { key, remove: true, if }";

export interface Batch {
  readonly path: string;
  readonly body: string;
  readonly keys: readonly string[];
  /** Whether it has only pairs and is not atomic. Every release takes such a batch. */
  readonly isPlain: boolean;
}

/** @throws {ClientError} `malformed`. */
export function batchOf(records: readonly unknown[], options: PutManyOptions, textOf: ValueWriter): Soon<Batch> {
  if (!Array.isArray(records)) throw malformed(FORMS);
  if (records.length > BATCH_RECORDS_MAX)
    throw malformed(`a batch has at most ${BATCH_RECORDS_MAX} records, not ${records.length}`);
  const isPlain = !options.atomic && records.every(Array.isArray);
  const items = Array.from(records, itemOf);
  const texts = items.map(({ key, value, isRemoval, condition }) => {
    const name = JSON.stringify(key);
    if (isRemoval) return `{"key":${name},"remove":true${condition}}`;
    // An old node may ignore `atomic`, but it refuses the second form.
    const text = when(textOf(value, `value of ${key}`), (json) =>
      isPlain ? `[${name},${json}]` : `{"key":${name},"value":${json}${condition}}`,
    );
    // A later value may be refused before anything awaits this one.
    if (isPromise(text)) text.catch(() => {});
    return text;
  });
  const path = withQuery("/records", { if: options.if, atomic: options.atomic ? "true" : undefined });
  const keys = items.map(({ key }) => key);
  const whole = (all: readonly string[]): Batch => ({ path, body: `{"records":[${all.join()}]}`, keys, isPlain });
  return texts.every((text) => typeof text === "string")
    ? whole(texts)
    : Promise.all(texts.map(async (text) => text)).then(whole);
}

function itemOf(record: unknown) {
  if (Array.isArray(record)) {
    if (record.length > 2) throw malformed(FORMS);
    return { key: recordKey(record[0]), value: record[1], isRemoval: false, condition: "" };
  }
  const { key, value, remove, if: given } = fieldsOf(record);
  // A value that is undefined by mistake must not remove a record.
  if (typeof key !== "string" || (value === undefined) === (remove === undefined)) throw malformed(FORMS);
  refuseUnknown("a record of putMany", record, FIELDS);
  // As a number, the transaction 2.10 would become 2.1.
  if (given !== undefined && typeof given !== "string") throw malformed('"if" is "absent" or a text such as "2.17"');
  const condition = given === undefined ? "" : `,"if":"${given === "absent" ? given : txIdText(given)}"`;
  return { key: recordKey(key), value, isRemoval: remove === true, condition };
}
