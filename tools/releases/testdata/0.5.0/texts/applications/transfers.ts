// transfers.ts
import { map, u64, utf8Text } from "sealane/kv";
import { defineApp, everyone, write } from "sealane/node";
import { defineSimulation } from "sealane/sim";

const transfers = map("transfers", { key: utf8Text, value: u64 });
const balances = map("balances", { key: utf8Text, value: u64 });

const app = defineApp({
  name: "bank",
  endpoints: {
    "PUT /transfers/:id": write({
      allow: everyone,
      handler(tx, { params: { id } }) {
        tx.map(transfers).put(id, 10);
        tx.map(balances).put("ada", (tx.map(balances).get("ada") ?? 0) + 10);
      },
    }),
  },
});

export default defineSimulation({
  app,
  /** What clients do. They repeat a transfer until they get an answer. */
  workload: () => ({
    next: () => "10 for ada",
    *run(_, operation) {
      yield { method: "PUT", path: `/transfers/${operation}` };
    },
  }),
  policy: { inDoubt: "repeat", requestTimeoutMs: 800 },
  kinds: ["pause"],
  durationMs: 10_000,
  /** Checks every committed state on every node. */
  invariant(committed) {
    const sum = 10 * [...committed.map(transfers).entries()].length;
    const balance = committed.map(balances).get("ada") ?? 0;
    if (balance > sum) throw new Error("ada has more than all transfers together");
  },
});
