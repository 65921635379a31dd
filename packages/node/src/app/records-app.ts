/** The default application of a node. It stores JSON values by key, in a private map. */

import type { Reader } from "@sealane/kv";
import { formatTxId, utf8 } from "@sealane/wire";
import { BATCH_RECORDS_MAX, isRecordKey, isStoredKey, type RecordAnswer } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { RequestError } from "../base/errors.js";
import { emptyParameter, isDescending, numberIn } from "../base/query.js";
import { nameOf } from "../base/routing.js";
import { defineApp } from "./app.js";
import { callersUnlessPublic, everyone } from "./callers.js";
import { assertHolds, entityTag, isUnmodified } from "./conditions.js";
import { history, read, write } from "./endpoint.js";
import { keyHolders } from "./log/gate.js";
import { DEFAULT_APP } from "./ownership.js";
import { runBatch } from "./records/batch.js";
import { changed, conditionOf, fits, remove, store } from "./records/change.js";
import { appendEndpoint, changesEndpoint, eventsEndpoint, ownEventEndpoint } from "./records/event-endpoints.js";
import { bodyWith, PAGE_BYTES_MAX, PAGE_RECORDS_MAX, recordKey, records } from "./records/stored.js";
import { detailed } from "./reply.js";

const RANGE = ["from", "to", "limit", "order", "watch", "times", "after", "positions", "migrations"];
/** The parameters after `?`. Others are refused, so no mistyped condition is ignored. */
const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  "GET /records": ["prefix", "after", "limit", "order"],
  "GET /changes": ["log", "prefix", ...RANGE, "proof", "proofVersion", "record", "since", "until", "at", "cursor"],
  "GET /records/:key/history": [...RANGE, "at", "proof", "proofVersion", "record"],
  "PUT /records/:key": ["if"],
  "DELETE /records/:key": ["if"],
  "POST /records": ["if", "atomic"],
  "POST /events": ["log", "prefix", "follows"],
  "GET /events": ["log", "prefix", "caller", "tag", "since", "until", "after", "limit", "order"],
  "GET /events/own/:txId": ["log", "prefix"],
};

const app = defineApp({
  name: DEFAULT_APP,
  inspect: callersUnlessPublic,
  endpoints: {
    /**
     * Lists records in the order of their keys. `prefix` selects those whose keys begin so, and
     * `after` continues a list after this key.
     */
    "GET /records": read({
      allow: everyone,
      handler(state, { query }) {
        if (query.prefix === "") throw emptyParameter("prefix");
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
    "GET /changes": changesEndpoint,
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
        return { removed: remove(tx, key) };
      },
    }),
    /**
     * Writes many records in one transaction. The answer says what became of each record, and a
     * conflict does not stop the others. `unchanged` tells an import which records it has stored
     * before. So with `?if=absent`, only `written` means that this request created the record.
     * With `?atomic=true`, one conflict refuses the whole batch.
     */
    "POST /records": write({
      allow: everyone,
      body: bodyWith("records", shape.list(shape.json, BATCH_RECORDS_MAX), {
        maxItems: BATCH_RECORDS_MAX,
        type: "array",
        items: {},
      }),
      numbers: "exact",
      handler: (tx, { query, body }) => ({ results: runBatch(tx, body.records, query) }),
    }),
    "POST /events": appendEndpoint,
    "GET /events": eventsEndpoint,
    "GET /events/own/:txId": ownEventEndpoint,
  },
});

/** Unless the service is public, these endpoints need a caller, also in a copy. */
export const recordsApp: typeof app = {
  ...app,
  // The ledger may switch on the gate of a log at any time.
  headers: [...new Set([...app.headers, ...(keyHolders.headers ?? [])])],
  // `browse: everyone` would open all maps of a service whose node was started without its `--app`.
  browsedMaps: new Set([records.name]),
  routes: app.routes.map((route) => ({
    ...route,
    description: { ...route.description, isBuiltIn: true },
    parameters: PARAMETERS[nameOf(route)] ?? [],
  })),
};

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

/**
 * The key of a record that may exist. Most clients remove "." and ".." from a path, also when they
 * are written with `%2E`. So a path may escape the dots twice, as `%252E`.
 */
function storedKey(text: string): string {
  const key = text.replace(/^(%2E){1,2}$/i, decodeURIComponent);
  return isStoredKey(key) ? key : recordKey(text);
}
