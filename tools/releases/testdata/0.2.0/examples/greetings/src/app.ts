/**
 * An application that stores greetings by name, and counts how often each was changed. The handlers
 * of writes run only on the primary. The client gets its answer when the changes are committed.
 */
import { json, map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, RequestError, read, write } from "@sealane/node";
import { z } from "zod";

/** The parameters in a path. */
const Name = z.strictObject({
  name: z.string().regex(/^[A-Za-z0-9-]{1,64}$/, "expected 1 to 64 letters, digits and hyphens"),
});
/** A limit, because one answer contains the whole list. */
const GREETINGS_MAX = 1_000;

const Greeting = z.strictObject({ text: z.string().min(1).max(200) });

/** This map is private: the ledger contains it encrypted, and only nodes can read it. */
const greetings = map("greetings", { key: utf8Text, value: json((value) => Greeting.parse(value)) });
/** This map is public: an auditor without keys can count changes, but cannot read greetings. */
const changes = map("public:greetings.changes", { key: utf8Text, value: u64 });

export const greetingsApp = defineApp({
  name: "greetings",
  endpoints: {
    "GET /greetings": read({
      allow: everyone,
      handler: (state) => ({ names: [...state.map(greetings).entries()].map(([name]) => name) }),
    }),
    "GET /greetings/:name": read({
      allow: everyone,
      params: Name,
      handler(state, { params: { name } }) {
        const greeting = state.map(greetings).get(name);
        if (greeting === undefined) throw new RequestError("not-found", `There is no greeting for ${name}.`);
        return { name, text: greeting.text, changes: state.map(changes).get(name) ?? 0 };
      },
    }),
    "PUT /greetings/:name": write({
      allow: everyone,
      params: Name,
      body: Greeting,
      handler(tx, { params: { name }, body }) {
        if (!tx.map(greetings).has(name) && tx.map(greetings).size >= GREETINGS_MAX) {
          throw new RequestError("overloaded", `There are ${GREETINGS_MAX} greetings already. Delete one first.`);
        }
        const count = (tx.map(changes).get(name) ?? 0) + 1;
        // Both maps change in one transaction, so nobody ever sees only one of the changes.
        tx.map(greetings).put(name, body);
        tx.map(changes).put(name, count);
        return { name, changes: count };
      },
    }),
    "DELETE /greetings/:name": write({
      allow: everyone,
      params: Name,
      handler(tx, { params: { name } }) {
        tx.map(greetings).delete(name);
        return { name };
      },
    }),
  },
});
