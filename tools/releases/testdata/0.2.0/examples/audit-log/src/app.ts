/**
 * The ledger side of the audit log. It keeps each event as it came, and nobody can change or remove
 * one.
 */
import { createHash } from "node:crypto";
import { map, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, detailed, RequestError, read, role, write } from "@sealane/node";
import { utf8 } from "@sealane/wire";
import { z } from "zod";

/** This map is private: only nodes can read events in the ledger. */
const events = map("events", { key: utf8Text, value: utf8Text });
const PAGE = 1_000;

export const auditApp = defineApp({
  name: "audit-log",
  authenticate: [apiKey()],
  endpoints: {
    /**
     * Can be repeated, because a second event with the same id is refused unless it is the same.
     */
    "PUT /events/:id": write({
      allow: role("recorder"),
      params: z.strictObject({ id: z.uuid() }),
      body: z.strictObject({ event: z.string().max(1_000_000) }),
      handler(tx, { params: { id }, body: { event } }) {
        const before = tx.map(events).get(id);
        if (before === event) return detailed({}, { txId: tx.map(events).versionOf(id) });
        if (before !== undefined) throw new RequestError("conflict", `The ledger has another event ${id}.`);
        tx.map(events).put(id, event);
        // Whoever has the event can now prove it with the receipt of this transaction.
        return detailed({}, { claimsDigest: createHash("sha256").update(utf8(event)).digest() });
      },
    }),
    "GET /events": read({
      allow: role("auditor"),
      query: z.strictObject({ after: z.string().default("") }),
      handler: (state, { query: { after } }) => ({
        ids: [...state.map(events).entries({ gt: after, limit: PAGE })].map(([id]) => id),
      }),
    }),
  },
});

/** For `sealane start --app`. */
export default auditApp;
