// bank.ts
import { json, map, utf8Text } from "sealane/kv";
import {
  apiKey,
  changes,
  clientCertificate,
  defineApp,
  history,
  jwt,
  RequestError,
  read,
  role,
  write,
} from "sealane/node/app";
import { z } from "zod";

const Account = z.strictObject({ owner: z.string(), balance: z.int().nonnegative() });
const Transfer = z.strictObject({ from: z.string(), to: z.string(), amount: z.int().positive() });
const accounts = map("accounts", { key: utf8Text, value: json((value) => Account.parse(value)) });

export default defineApp({
  name: "bank",
  authenticate: [clientCertificate(), apiKey(), jwt({ issuer: "https://login.example.com", audience: "bank" })],
  endpoints: {
    "GET /accounts/:id": read({
      allow: role("teller"),
      reply: Account,
      handler: (state, { params }) => state.map(accounts).get(params.id),
    }),
    "PUT /accounts/:id": write({
      allow: role("manager"),
      body: Account,
      handler: (tx, { params, body }) => tx.map(accounts).put(params.id, body),
    }),
    "POST /transfers": write({
      allow: role("teller"),
      body: Transfer,
      handler(tx, { body: { from, to, amount } }) {
        const [source, target] = [tx.map(accounts).get(from), tx.map(accounts).get(to)];
        if (source === undefined || target === undefined) throw new RequestError("not-found", "No such account.");
        if (source.balance < amount) throw new RequestError("conflict", `The account ${from} has too little.`);
        tx.map(accounts).put(from, { ...source, balance: source.balance - amount });
        tx.map(accounts).put(to, { ...target, balance: target.balance + amount });
        return { balance: source.balance - amount };
      },
    }),
    "GET /accounts/:id/history": history({ allow: role("manager"), map: accounts, key: ({ params }) => params.id }),
    "GET /changes": changes({ allow: role("manager"), map: accounts, prefix: () => "" }),
  },
});
