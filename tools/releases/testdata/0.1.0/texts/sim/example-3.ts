import { map, u64, utf8Text } from "@sealane/kv";
import { defineApp } from "@sealane/node/core";
import { findFailure, type Workload } from "@sealane/sim";

const hits = map("hits", { key: utf8Text, value: u64 });
const app = defineApp({
  name: "hits",
  reads: {},
  writes: {
    "POST /hits/:page": {
      handler(tx, { params: { page = "" } }) {
        const count = (tx.map(hits).get(page) ?? 0) + 1;
        tx.map(hits).put(page, count);
        return { body: { count } };
      },
    },
  },
});
const visits: Workload<string, number> = {
  next: (random) => random.pick(["home", "about"]),
  *run(page) {
    const { body } = yield { method: "POST", path: `/hits/${page}` };
    return Number(body.count);
  },
};

const failure = findFailure({
  app,
  workload: () => visits,
  seeds: 1,
  durationMs: 3_000,
  judge(committed, operations) {
    const answered = operations.filter(({ outcome }) => outcome.type === "ok").length;
    const counted = [...committed.map(hits).entries()].reduce((sum, [, count]) => sum + count, 0);
    if (counted < answered) throw new Error(`${answered} visits were answered, and ${counted} counted`);
  },
});
if (failure !== undefined) throw new Error(failure.message); // which seed, which few faults it takes, and what went wrong
