/** A vote about lunch. Each endpoint is a function of the maps, and of what the client sends. */
import { map, u64, utf8Text } from "sealane/kv";
import { defineApp, everyone, read, write } from "sealane/node";
import { z } from "zod";

export const DISHES = ["curry", "pizza", "soup"] as const;

/** How many votes each dish has. */
export const votes = map("votes", { key: utf8Text, value: u64 });

export default defineApp({
  name: "lunch",
  endpoints: {
    "GET /votes": read({
      allow: everyone,
      handler: (state) => DISHES.map((dish) => ({ dish, count: state.map(votes).get(dish) ?? 0 })),
    }),
    "POST /votes": write({
      allow: everyone,
      body: z.strictObject({ dish: z.enum(DISHES) }),
      handler(tx, { body: { dish } }) {
        const count = (tx.map(votes).get(dish) ?? 0) + 1;
        tx.map(votes).put(dish, count);
        return { count };
      },
    }),
  },
});
