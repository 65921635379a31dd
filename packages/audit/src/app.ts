/**
 * Entry point `@sealane/audit/app`: the application that the nodes run (docs/spec/audit-log.md §2).
 * Each batch of digests replaces the one before under the name of its log. Earlier batches stay in
 * the ledger's files. An index has one more key for each table and row.
 */

import { json, map, type Reader, utf8Text } from "@sealane/kv";
import { apiKey, changes, defineApp, RequestError, type Rule, read, role, write } from "@sealane/node/app";
import { eventDigest, INDEX_MAP, indexKeys } from "@sealane/verify/internal";
import { z } from "zod";
import { indexBatch } from "./ledger/ledger-index.js";
import { BATCH_ERASED_MAX, BATCH_EVENTS_MAX, LAYER_CHARS_MAX, LOG_NAME } from "./limits.js";

const Batch = z.strictObject({
  /** Events are numbered from 1. */
  first: z.int().positive(),
  digests: z.array(z.base64().length(44)).min(1).max(BATCH_EVENTS_MAX),
});
const Erased = z.array(z.int().positive()).max(BATCH_ERASED_MAX);
/** The database chooses the facts of a notice (docs/spec/audit-log.md §2). */
const Notices = z.array(z.looseObject({ number: z.int().positive() })).max(BATCH_EVENTS_MAX);
const Layer = z.string().max(LAYER_CHARS_MAX);
/** The second seed of an event in hex, and its first two layers. */
const Opening = z.tuple([z.string().regex(/^[0-9a-f]{64}$/), Layer, Layer]);
const Ids = z.array(z.int()).readonly();
const Indexed = z.strictObject({ from: z.int().nullable(), count: z.int().nullable(), behind: Ids });
/** The application reads nothing else of an entry. */
const IndexEntry = z.object({ ids: Ids.optional() });
const params = z.strictObject({ log: z.string().regex(LOG_NAME) });

const batches = map("audit", { key: utf8Text, value: json((value) => Batch.parse(value)) });
const erasures = map("audit.erased", { key: utf8Text, value: json((value) => Erased.parse(value)) });
const noticed = map("audit.notices", { key: utf8Text, value: json((value) => Notices.parse(value)) });
/** A database that lacks the mark of the last batch has another history. */
const marks = map("audit.marks", { key: utf8Text, value: utf8Text });
const index = map(INDEX_MAP, { key: utf8Text, value: json((value) => value) });
const progress = map("audit.indexed", { key: utf8Text, value: json((value) => Indexed.parse(value)) });

/**
 * The endpoints of audit logs, to add to an application of your own.
 * @param rules - Who may `record` events, and who may `read` their digests. A recorder must be able
 * to read too.
 */
export function auditEndpoints(rules: { readonly record: Rule; readonly read: Rule }) {
  return {
    "GET /audit/logs/:log": read({
      allow: rules.read,
      params,
      handler(state, { params: { log } }) {
        const [count, indexed] = [countIn(state, log), state.map(progress).get(log)];
        const indexedFrom = indexed?.count === count ? indexed.from : null;
        return { count, mark: state.map(marks).get(log) ?? null, indexedFrom };
      },
    }),
    /** Names those of some ranges of events for which the index has no erasure and no expiry. */
    "GET /audit/logs/:log/removals": read({
      allow: rules.read,
      params,
      query: z.object({ ranges: z.string().regex(/^\d{1,13}(\.\d{1,13})*$/) }),
      handler(state, { params: { log }, query }) {
        const ranges = query.ranges.split(".").map(Number);
        return { untouched: ranges.filter((range) => !state.map(index).has(indexKeys.removals(log, range))) };
      },
    }),
    /** A batch must continue its log. So the ledger refuses a batch that it already has. */
    "POST /audit/logs/:log": write({
      allow: rules.record,
      params,
      body: Batch.extend({
        erased: Erased,
        mark: z.guid().optional(),
        notices: Notices.optional(),
        openings: z.array(Opening.nullable()).max(BATCH_EVENTS_MAX).optional(),
      }),
      handler(tx, { params: { log }, body: { first, digests, erased, mark, notices = [], openings } }) {
        const count = countIn(tx, log);
        if (first !== count + 1) throw new RequestError("conflict", `The log has ${count} events. Send the next one.`);
        if (erased.some((number) => number >= first + digests.length))
          throw new RequestError("malformed", "An event must be recorded before it is erased.");
        const isOld = mark === undefined;
        if (isOld ? tx.map(marks).has(log) || notices.length > 0 : erased.length > 0)
          throw new RequestError(
            "malformed",
            "Release 0.3.0 cannot continue a log of a later release. Upgrade this relay.",
          );
        if (notices.some(({ number }) => number < first || number >= first + digests.length))
          throw new RequestError("malformed", "A notice must be an event of its batch.");
        if (openings !== undefined && (isOld || !digests.every((digest, at) => opens(openings[at], digest))))
          throw new RequestError("malformed", "Each event needs an opening that fits its digest, or null.");
        tx.map(batches).put(log, { first, digests });
        if (mark !== undefined) tx.map(marks).put(log, mark);
        if (notices.length > 0) tx.map(noticed).put(log, notices);
        if (erased.length > 0) tx.map(erasures).put(log, erased);

        const batch = { log, first, digests, notices, layers: openings?.map((each) => each?.slice(1)) };
        const idsAt = (key: string) => IndexEntry.parse(tx.map(index).get(key) ?? {}).ids ?? [];
        const { entries, indexed } = indexBatch(batch, tx.map(progress).get(log), idsAt);
        for (const [key, entry] of entries) tx.map(index).put(key, entry);
        tx.map(progress).put(log, indexed);
      },
    }),
    "GET /audit/batches": changes({ allow: rules.read, map: batches, prefix: () => "" }),
    "GET /audit/notices": changes({ allow: rules.read, map: noticed, prefix: () => "" }),
    "GET /audit/index": changes({
      allow: rules.read,
      map: index,
      isWholeKey: true,
      prefix({ query: { prefix } }) {
        if (prefix?.endsWith(";")) return prefix;
        throw new RequestError("malformed", 'The parameter "prefix" must be a whole key of the index.');
      },
    }),
    /** It has only the erasures that release 0.3.0 has made. */
    "GET /audit/erasures": changes({ allow: rules.read, map: erasures, prefix: () => "" }),
  };
}

/** Users with the role `recorder` may do everything, and those with the role `auditor` may read. */
export const auditApp = defineApp({
  name: "audit",
  authenticate: [apiKey()],
  endpoints: auditEndpoints({ record: role("recorder"), read: role("recorder", "auditor") }),
});

/** For `sealane start --app`. */
export default auditApp;

/** A relay cannot file an event under another row than its digest has. */
function opens(opening: z.infer<typeof Opening> | null | undefined, digest: string): boolean {
  if (!opening) return opening === null;
  const [seed, ...layers] = opening;
  return eventDigest(seed, layers) === digest;
}

function countIn(state: Reader, log: string): number {
  const last = state.map(batches).get(log);
  return last === undefined ? 0 : last.first + last.digests.length - 1;
}
