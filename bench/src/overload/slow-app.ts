/** An application whose one handler keeps the processor busy before it writes. */
import { map, utf8Text } from "@sealane/kv";
import { type App, defineApp, everyone, write } from "@sealane/node";

export const SLOW_ENDPOINT = "PUT /slow/:key";
export const HANDLER_MS = 2;

const values = map("values", { key: utf8Text, value: utf8Text });

export const slowApp: App = defineApp({
  name: "slow",
  endpoints: {
    [SLOW_ENDPOINT]: write({
      allow: everyone,
      handler(tx, { params: { key = "" }, query: { value = "" } }) {
        for (const endMs = performance.now() + HANDLER_MS; performance.now() < endMs; );
        tx.map(values).put(key, value);
      },
    }),
  },
});
