/** An application with users, for `--app`. Only auditors may read its past. */
import { map, utf8Text } from "@sealane/kv";
import { apiKey, authenticated, changes, defineApp, history, role, write } from "@sealane/node/app";

const consents = map("consents", { key: utf8Text, value: utf8Text });

export default defineApp({
  name: "consents",
  authenticate: [apiKey()],
  inspect: role("inspector"),
  browse: role("inspector"),
  endpoints: {
    "PUT /consents/:who/:what": write({
      allow: authenticated,
      handler: (tx, { params }) => tx.map(consents).put(params.who, params.what),
    }),
    "GET /consents/:who/history": history({ allow: role("auditor"), map: consents, key: ({ params }) => params.who }),
    "GET /consents": changes({ allow: role("auditor"), map: consents, prefix: () => "" }),
  },
});
