// outage.ts
import { map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, write } from "@sealane/node";
import { defineSimulation } from "@sealane/sim";

const times = map("times", { key: utf8Text, value: u64 });

const app = defineApp({
  name: "pulse",
  endpoints: {
    "PUT /pulse": write({
      allow: everyone,
      handler(tx, { now }) {
        tx.map(times).put("pause", now - (tx.map(times).get("last") ?? now));
        tx.map(times).put("last", now);
      },
    }),
  },
});

export default defineSimulation({
  app,
  workload: () => ({
    next: () => "pulse",
    *run() {
      yield { method: "PUT", path: "/pulse" };
    },
  }),
  policy: { requestTimeoutMs: 500 },
  plan: [
    { atMs: 2_000, fault: { kind: "partition", side: [0], forMs: 5_000 } },
    { atMs: 2_000, fault: { kind: "partition", side: [1], forMs: 5_000 } },
  ],
  durationMs: 10_000,
  invariant(committed) {
    const pause = committed.map(times).get("pause") ?? 0;
    if (pause > 4_000) throw new Error("nothing was written for four seconds");
  },
});
