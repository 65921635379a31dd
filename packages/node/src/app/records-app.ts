/** The default application of a node. It stores JSON values by key, in a private map. */

import { canonicalExactJson, json, map, type Reader, type Transaction, utf8Text } from "@sealane/kv";
import { borrowedUtf8, formatTxId, parseTxId, type TxId, utf8 } from "@sealane/wire";
import {
  BATCH_RECORDS_MAX,
  type BatchResult,
  isRecordKey,
  isStoredKey,
  KEY_RULE,
  type RecordAnswer,
} from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { conflict, malformed, RequestError } from "../base/errors.js";
import { isDescending, numberIn } from "../base/query.js";
import { nameOf } from "../base/routing.js";
import { assertTakesAnyData } from "../base/tables.js";
import { defineApp } from "./app.js";
import { everyone } from "./callers.js";
import { assertHolds, entityTag, isUnmodified } from "./conditions.js";
import { changes, history, read, write } from "./endpoint.js";
import { detailed } from "./reply.js";

/** The most records in one list. It also ends after this many bytes, and one more record. */
const PAGE_RECORDS_MAX = 1_000;
const PAGE_BYTES_MAX = 1_048_576;
/** The longest JSON text of a value. */
const VALUE_BYTES_MAX = 1_048_576;
/** The keys that nodes of 0.2.0 can read and remove. */
const ASCII_KEY = /^[A-Za-z0-9._~-]+$/;

const RANGE = ["from", "to", "limit", "order", "watch", "times", "after", "positions", "migrations"];
/** The parameters after `?`. Others are refused, so no mistyped condition is ignored. */
const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  "GET /records": ["prefix", "after", "limit", "order"],
  "GET /changes": ["prefix", ...RANGE, "proof", "proofVersion", "record", "since", "until", "at", "cursor"],
  "GET /records/:key/history": [...RANGE, "at", "proof", "proofVersion", "record"],
  "PUT /records/:key": ["if"],
  "DELETE /records/:key": ["if"],
  "POST /records": ["if"],
};

const records = map("records", { key: utf8Text, value: json((value) => value, { numbers: "exact" }) });

const app = defineApp({
  name: "records",
  inspect: everyone,
  endpoints: {
    /**
     * Lists records in the order of their keys. `prefix` selects those whose keys begin so, and
     * `after` continues a list after this key.
     */
    "GET /records": read({
      allow: everyone,
      handler(state, { query }) {
        const { prefix = "", after, limit, order } = query;
        const reverse = isDescending(order);
        const most = numberIn({ limit }, "limit", PAGE_RECORDS_MAX) ?? 100;
        const from = after === undefined ? {} : { [reverse ? "lt" : "gt"]: utf8(after) };
        const page: RecordAnswer[] = [];
        let bytes = 0;
        for (const [id, value] of state.entries(records.name, { prefix: utf8(prefix), reverse, ...from })) {
          const key = records.key.decode(id);
          if (page.length === most || bytes > PAGE_BYTES_MAX) return { records: page, next: page.at(-1)?.key ?? null };
          const txId = state.versionOf(records.name, id);
          if (txId !== undefined) page.push({ key, value: records.value.decode(value), txId: formatTxId(txId) });
          bytes += value.length;
        }
        return { records: page, next: null };
      },
    }),
    /** Lists what each transaction has changed. `prefix` selects the keys that begin so. */
    "GET /changes": changes({
      allow: everyone,
      map: records,
      prefix: ({ query }) => query.prefix ?? "",
    }),
    "GET /records/:key": read({
      allow: everyone,
      conditional: true,
      handler(state, { params, conditions }) {
        const key = storedKey(params.key);
        const record = state.map(records);
        const txId = record.versionOf(key);
        if (txId === undefined) throw notFound(state, key);
        const status = isUnmodified(conditions, txId) ? 304 : 200;
        const body = { key, value: record.get(key), txId: formatTxId(txId) };
        return detailed(body, { status, headers: { etag: entityTag(txId) } });
      },
    }),
    "GET /records/:key/history": history({
      allow: everyone,
      map: records,
      key: ({ params }) => storedKey(params.key),
    }),
    /**
     * With `?if=absent` a write only creates a record. With `?if=2.17` it replaces only the value
     * that this transaction has written. If the key already has this value, nothing is written. The
     * answer then says `unchanged`, and names the transaction that wrote the value.
     */
    "PUT /records/:key": write({
      allow: everyone,
      // The body is valid JSON already. A stricter schema would take longer than all other work.
      body: bodyWith("value", shape.json, {}),
      numbers: "exact",
      conditional: true,
      handler(tx, { params, query, body, conditions }) {
        const key = recordKey(params.key);
        if (conditions !== undefined) assertHolds(conditions, tx.map(records).versionOf(key));
        const condition = conditionOf(query.if);
        const outcome = store(tx, key, body.value, condition);
        // An equal value proves no repetition, because two clients may both count from 0 to 1.
        if (outcome === "conflict" || (typeof outcome === "object" && !fits(outcome, condition)))
          throw changed(key, query.if);
        if (typeof outcome === "object") return detailed({ created: false, unchanged: true }, { txId: outcome });
        return { created: outcome === "created" };
      },
    }),
    "DELETE /records/:key": write({
      allow: everyone,
      conditional: true,
      handler(tx, { params, query, conditions }) {
        const key = storedKey(params.key);
        const version = tx.map(records).versionOf(key);
        if (conditions !== undefined) assertHolds(conditions, version);
        if (!fits(version, conditionOf(query.if))) throw changed(key, query.if);
        return { removed: tx.map(records).delete(key) };
      },
    }),
    /**
     * Writes many records in one transaction. The answer says what became of each record, and a
     * conflict does not stop the others. `unchanged` tells an import which records it has stored
     * before. So with `?if=absent`, only `written` means that this request created the record.
     */
    "POST /records": write({
      allow: everyone,
      // Each item is [key, value]. A schema for the items would take longer than `pairOf`.
      body: bodyWith("records", shape.list(shape.json, BATCH_RECORDS_MAX), {
        maxItems: BATCH_RECORDS_MAX,
        type: "array",
        items: {},
      }),
      numbers: "exact",
      handler(tx, { query, body }) {
        const condition = conditionOf(query.if);
        if (typeof condition === "object") throw malformed('A batch takes only "?if=absent".');
        const keys = new Set<string>();
        const results = body.records.map((item, index): BatchResult => {
          const [key, value] = pairOf(item, index);
          if (keys.has(key)) throw malformed(`Two records of this batch have the key ${key}. Send only one of them.`);
          keys.add(key);
          const outcome = store(tx, key, value, condition);
          if (outcome === "conflict") return CONFLICT;
          return typeof outcome === "object" ? { result: "unchanged", txId: formatTxId(outcome) } : WRITTEN;
        });
        return { results };
      },
    }),
  },
});

/** Anyone may read and write all records. It is for trying Sealane, and for private networks. */
export const recordsApp: typeof app = {
  ...app,
  // `browse: everyone` would open all maps of a service whose node was started without its `--app`.
  browsedMaps: new Set([records.name]),
  routes: app.routes.map((route) => ({ ...route, parameters: PARAMETERS[nameOf(route)] ?? [] })),
};

/** Thousands of answers can wait for their commit, so their items share these objects. */
const WRITTEN = { result: "written" } as const;
const CONFLICT = { result: "conflict" } as const;

/** @returns the transaction that wrote the value, if the record has this value already. */
function store(
  tx: Transaction,
  key: string,
  value: unknown,
  condition: Condition,
): "created" | "replaced" | "conflict" | TxId {
  if (!ASCII_KEY.test(key)) assertTakesAnyData(tx, "keys with other characters than A-Z a-z 0-9 . _ ~ -");
  const encoded = borrowedUtf8(canonicalExactJson(value)); // The transaction copies it.
  if (encoded.length > VALUE_BYTES_MAX)
    throw new RequestError("too-large", "A record holds at most 1 MiB of JSON. Split the value.");
  const keyBytes = records.key.encode(key);
  // No request writes a key twice, so a record that exists has a version.
  const txId = tx.versionOf(records.name, keyBytes);
  if (txId !== undefined && tx.holds(records.name, keyBytes, encoded)) return txId;
  if (!fits(txId, condition)) return "conflict";
  tx.put(records.name, keyBytes, encoded);
  return txId === undefined ? "created" : "replaced";
}

/** The version that a write may replace: none, the one of a transaction, or any. */
type Condition = "absent" | TxId | undefined;

/** Reads the parameter `if`. */
function conditionOf(text: string | undefined): Condition {
  if (text === undefined || text === "absent") return text;
  try {
    return parseTxId(text);
  } catch {
    throw malformed(
      'The parameter "if" takes "absent" or a transaction, such as 2.17. Leave it out to replace any value.',
    );
  }
}

function fits(version: TxId | undefined, condition: Condition): boolean {
  if (condition === undefined) return true;
  if (condition === "absent" || version === undefined) return condition === "absent" && version === undefined;
  return version.view === condition.view && version.seqno === condition.seqno;
}

function changed(key: string, condition = ""): RequestError {
  return condition === "absent"
    ? conflict(`The record ${key} exists already. Leave out "?if=absent" to replace it.`)
    : conflict(`The record ${key} is no longer the one that transaction ${condition} has written. Read it again.`);
}

/** A key can look like another one, if an accent is a character of its own in only one of them. */
function notFound(state: Reader, key: string): RequestError {
  const form = ["NFC", "NFD"].find((each) => {
    const other = key.normalize(each);
    return other !== key && isRecordKey(other) && state.map(records).has(other);
  });
  const hint =
    form === undefined ? "" : ` One has the same text in the Unicode form ${form}. Send the key in that form.`;
  return new RequestError("not-found", `No record has the key ${key}.${hint}`);
}

function pairOf(item: unknown, index: number): readonly [key: string, value: unknown] {
  if (Array.isArray(item) && item.length === 2 && typeof item[0] === "string") return [recordKey(item[0]), item[1]];
  throw malformed(`The field "records.${index}" is invalid: expected [key, value].`);
}

/**
 * The key of a record that may exist. Most clients remove "." and ".." from a path, also when they
 * are written with `%2E`. So a path may escape the dots twice, as `%252E`.
 */
function storedKey(text: string): string {
  const key = text.replace(/^(%2E){1,2}$/i, decodeURIComponent);
  return isStoredKey(key) ? key : recordKey(text);
}

function recordKey(text: string): string {
  if (isRecordKey(text)) return text;
  throw malformed(`A record's key has ${KEY_RULE}.`);
}

/** A body with one field. @param described - The value of that field as JSON Schema. */
function bodyWith<Name extends string, T>(name: Name, field: shape.Shape<T>, described: object) {
  // The compiler does not see that the computed key is `Name`.
  const body = shape.object({ [name]: field }) as shape.Shape<Record<Name, T>>;
  const object = { type: "object", properties: { [name]: described }, required: [name], additionalProperties: false };
  return shape.asSchema(body, object);
}
