// consents.ts
import { map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, write } from "@sealane/node";

const consents = map("consents", { key: utf8Text, value: u64 });

export default defineApp({
  name: "consents",
  endpoints: {
    "PUT /consents/:user": write({
      allow: everyone,
      handler: (tx, { params, now }) => tx.map(consents).put(params.user, now),
    }),
  },
});
