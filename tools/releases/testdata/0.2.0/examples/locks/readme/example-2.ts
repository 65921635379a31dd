import { map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, RequestError, write } from "@sealane/node";
import { defineSimulation } from "@sealane/sim";

const numbers = map("numbers", { key: utf8Text, value: u64 });

const app = defineApp({
  name: "reports",
  endpoints: {
    "POST /lock": write({
      allow: everyone,
      handler(tx, { now }) {
        if ((tx.map(numbers).get("locked until") ?? 0) > now) throw new RequestError("conflict", "It is taken.");
        const token = (tx.map(numbers).get("token") ?? 0) + 1;
        tx.map(numbers).put("token", token);
        tx.map(numbers).put("locked until", now + 1_000);
        return { token };
      },
    }),
    "PUT /report/:token": write({
      allow: everyone,
      handler(tx, { params }) {
        const token = Number(params.token);
        const newest = tx.map(numbers).get("newest report") ?? 0;
        tx.map(numbers).put("report", token);
        tx.map(numbers).put("newest report", Math.max(token, newest));
      },
    }),
  },
});

export default defineSimulation({
  app,
  workload() {
    const tokens = [0, 0, 0];
    return {
      next: (_, client) => client,
      *run(client) {
        const token = tokens[client];
        if (token) yield { method: "PUT", path: `/report/${token}` };
        const { body } = yield { method: "POST", path: "/lock" };
        tokens[client] = Number(body.token ?? 0);
      },
    };
  },
  policy: { thinkMs: [50, 2_000] },
  kinds: ["kill", "pause"],
  durationMs: 10_000,
  invariant(committed) {
    const [report = 0, newest = 0] = ["report", "newest report"].map((name) => committed.map(numbers).get(name));
    if (report < newest) throw new Error("an old report has replaced a newer one");
  },
});
