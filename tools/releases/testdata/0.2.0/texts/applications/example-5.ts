import { json, map, utf8Text } from "@sealane/kv";
import { apiKey, authenticated, defineApp, read } from "@sealane/node";
import { z } from "zod";

const Account = z.strictObject({ owner: z.string(), balance: z.int().nonnegative() });
const accounts = map("accounts", {
  key: utf8Text,
  value: json((value) => Account.parse(value)),
  indexes: { owner: { key: utf8Text, of: (account) => account.owner } },
});

export const app = defineApp({
  name: "accounts",
  authenticate: [apiKey()],
  indexedMaps: [accounts],
  endpoints: {
    "GET /accounts": read({
      allow: authenticated,
      handler(state, { caller, query: { after = "" } }) {
        const page = { prefix: [caller.id], gt: [caller.id, after], limit: 50 } as const;
        return Array.from(state.map(accounts).entriesBy("owner", page), ([[, id], { balance }]) => ({ id, balance }));
      },
    }),
  },
});
