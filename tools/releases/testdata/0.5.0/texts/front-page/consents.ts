// consents.ts
import { map, u64, utf8Text } from "sealane/kv";
import { defineApp, everyone, history, write } from "sealane/node/app";

const consents = map("consents", { key: utf8Text, value: u64 });

export default defineApp({
  name: "consents",
  endpoints: {
    "PUT /consents/:user": write({
      allow: everyone,
      handler: (tx, { params, now }) => tx.map(consents).put(params.user, now),
    }),
    "GET /consents/:user/history": history({ allow: everyone, map: consents, key: ({ params }) => params.user }),
  },
});
