/**
 * The application that real clients use: the records application, and endpoints with callers. Each
 * write that changes something also notes in a journal which operation caused it. So the committed
 * state shows what was executed, and how often.
 */
import { json, map, u64, utf8Text } from "@sealane/kv";
import {
  type App,
  apiKey,
  authenticated,
  DetailedReply,
  defineApp,
  jwt,
  RequestError,
  read,
  recordsApp,
  type TestUser,
  write,
} from "@sealane/node/core";
import { z } from "zod";
import { AUDIENCE, ISSUER } from "./issuer.js";

/** In this header a client names the operation that a request belongs to. */
export const OPERATION = "x-operation";
/** The first of them owns all things at the start. */
export const OWNERS = ["ada", "bob"] as const;
export const USERS: Readonly<Record<string, TestUser>> = Object.fromEntries(
  OWNERS.map((id) => [id, { apiKey: `key-of-${id}`, roles: [] }]),
);

/** For each operation, what the handler returned in each execution. */
export const journal = map("journal", { key: u64, value: json((value) => z.array(z.unknown()).parse(value)) });
const balances = map("balances", { key: utf8Text, value: u64 });
const owners = map("owners", { key: utf8Text, value: utf8Text });
const notes = map("notes", { key: utf8Text, value: u64 });

const withCallers = defineApp({
  name: "callers",
  authenticate: [apiKey(), jwt({ issuer: ISSUER, audience: AUDIENCE })],
  endpoints: {
    "GET /accounts/:id": read({
      allow: authenticated,
      handler: (state, { params }) => ({ balance: state.map(balances).get(params.id) ?? 0 }),
    }),
    /** A negative amount is a withdrawal, which can be refused. */
    "POST /accounts/:id": write({
      allow: authenticated,
      body: z.strictObject({ amount: z.int() }),
      handler(tx, { params, body }) {
        const balance = (tx.map(balances).get(params.id) ?? 0) + body.amount;
        if (balance < 0) throw new RequestError("conflict", "The account holds too little.");
        tx.map(balances).put(params.id, balance);
        return { balance };
      },
    }),
    /** This write takes its caller's right away. */
    "PUT /things/:id": write({
      allow: (state, { caller, params }) => caller.id === (state.map(owners).get(params.id) ?? OWNERS[0]),
      body: z.strictObject({ owner: z.string() }),
      handler(tx, { params, body: { owner } }) {
        tx.map(owners).put(params.id, owner);
        return { owner };
      },
    }),
    /** Its large answers push those of other callers out of the service's memory. */
    "PUT /notes/:id": write({
      allow: authenticated,
      body: z.strictObject({ length: z.int() }),
      handler(tx, { params, body: { length } }) {
        tx.map(notes).put(params.id, length);
        return { text: "x".repeat(length) };
      },
    }),
  },
});

export const application: App = {
  ...withCallers,
  headers: [...withCallers.headers, OPERATION],
  routes: [...recordsApp.routes, ...withCallers.routes].map(withJournal),
};

type Route = App["routes"][number];

/** A write that changes nothing stays one, because the node treats it differently. */
function withJournal(route: Route): Route {
  if (route.type !== "write") return route;
  return {
    ...route,
    run(...[tx, request, circumstances]: Parameters<typeof route.run>) {
      const returned = route.run(tx, request, circumstances);
      if (!tx.hasChanges) return returned;
      const operation = Number(request.headers[OPERATION]);
      const body: unknown = returned instanceof DetailedReply ? returned.body : returned;
      tx.map(journal).put(operation, [...(tx.map(journal).get(operation) ?? []), body]);
      return returned;
    },
  };
}
