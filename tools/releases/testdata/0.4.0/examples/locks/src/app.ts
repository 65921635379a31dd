/**
 * Locks that a process may hold for a time. Whoever gets a lock also gets a token, which is higher
 * than the tokens of all holders before.
 */
import { json, map, type Transaction, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, expireAt, read, write } from "@sealane/node";
import { z } from "zod";

const Name = z.strictObject({ name: z.string().min(1).max(100) });
/** The name of one attempt to get a lock, which no other attempt has. */
const Holder = z.string().min(1).max(100);
const Wish = z.strictObject({ holder: Holder, forMs: z.int().min(1_000).max(86_400_000) });

const Lock = z.strictObject({ holder: z.string(), token: z.int(), endsAt: z.number() });
const locks = map("locks", { key: utf8Text, value: json((value) => Lock.parse(value)) });
/** The highest token of all locks. It outlives them, so that no token is ever given out twice. */
const tokens = map("tokens", { key: utf8Text, value: u64 });

export const locksApp = defineApp({
  name: "locks",
  endpoints: {
    "GET /locks/:name": read({
      allow: everyone,
      params: Name,
      handler: (state, { params: { name } }) => state.map(locks).get(name),
    }),
    /**
     * Gets a lock or keeps it for longer. The answer says who holds it now, which may be another
     * holder. Repeated requests do no harm.
     */
    "PUT /locks/:name": write({
      allow: everyone,
      params: Name,
      body: Wish,
      handler(tx, { params: { name }, body: { holder, forMs }, now }) {
        const held = tx.map(locks).get(name);
        if (held !== undefined && held.holder !== holder && held.endsAt > now) return held;
        const token = held?.holder === holder ? held.token : nextToken(tx);
        const lock = { holder, token, endsAt: now + forMs };
        tx.map(locks).put(name, lock);
        expireAt(tx, locks, name, lock.endsAt);
        return lock;
      },
    }),
    /** Gives a lock back, unless somebody else has it by now. */
    "DELETE /locks/:name": write({
      allow: everyone,
      params: Name,
      query: z.strictObject({ holder: Holder }),
      handler(tx, { params: { name }, query: { holder } }) {
        if (tx.map(locks).get(name)?.holder !== holder) return;
        tx.map(locks).delete(name);
        expireAt(tx, locks, name, undefined);
      },
    }),
  },
});

/** For `sealane start --app`. */
export default locksApp;

function nextToken(tx: Transaction): number {
  const token = (tx.map(tokens).get("last") ?? 0) + 1;
  tx.map(tokens).put("last", token);
  return token;
}
