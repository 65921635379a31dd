/** Clerks submit invoices, and managers approve them. Each endpoint is a function of the maps. */
import { json, map, utf8Text } from "sealane/kv";
import { apiKey, defineApp, history, RequestError, read, role, write } from "sealane/node";
import { z } from "zod";

const Submitted = z.strictObject({ supplier: z.string().min(1), total: z.int().positive() });
const Invoice = Submitted.extend({ state: z.enum(["submitted", "approved"]) });

export const invoices = map("invoices", {
  key: utf8Text,
  value: json((value) => Invoice.parse(value)),
  indexes: { supplier: { key: utf8Text, of: (invoice) => invoice.supplier } },
});

const staff = role("clerk", "manager");

export default defineApp({
  name: "invoices",
  authenticate: [apiKey()],
  // These two let the console and the commands show and prove all data.
  inspect: staff,
  browse: staff,
  indexedMaps: [invoices],
  endpoints: {
    "GET /invoices": read({
      allow: staff,
      handler: (state) => [...state.map(invoices).entries({ limit: 100 })].map(([id, invoice]) => ({ id, ...invoice })),
    }),
    "PUT /invoices/:id": write({
      allow: role("clerk"),
      body: Submitted,
      handler(tx, { params: { id }, body }) {
        if (tx.map(invoices).has(id)) throw new RequestError("conflict", "An invoice has this number already.");
        tx.map(invoices).put(id, { ...body, state: "submitted" });
      },
    }),
    "POST /invoices/:id/approval": write({
      allow: role("manager"),
      handler(tx, { params: { id } }) {
        const invoice = tx.map(invoices).get(id);
        if (invoice === undefined) throw new RequestError("not-found", "No invoice has this number.");
        tx.map(invoices).put(id, { ...invoice, state: "approved" });
      },
    }),
    "GET /invoices/:id/history": history({ allow: staff, map: invoices, key: ({ params }) => params.id }),
  },
});
