/**
 * What simulated clients do, and what must hold on simulated nodes, which crash, lose messages and
 * break their disks. `npx sealane sim test/votes.ts --seeds 1..100` tries many seeds.
 */
import { defineSimulation, type Workload } from "sealane/sim";
import app, { DISHES, votes } from "../src/app.ts";

const voters: Workload<string, void> = {
  next: (random) => random.pick(DISHES),
  *run(dish) {
    yield { method: "POST", path: "/votes", body: { dish } };
  },
};

export default defineSimulation({
  app,
  workload: () => voters,
  seeds: 3, // more seeds find more
  durationMs: 5_000, // of virtual time
  judge(committed, operations) {
    for (const dish of DISHES) {
      const outcomes = operations.filter(({ input }) => input === dish).map(({ outcome }) => outcome.type);
      const answered = outcomes.filter((type) => type === "ok").length;
      // A client that got no answer does not know whether its vote counts.
      const most = answered + outcomes.filter((type) => type === "unknown").length;
      const count = committed.map(votes).get(dish) ?? 0;
      if (count < answered || count > most) throw new Error(`${dish} has ${count} votes, not ${answered} to ${most}`);
    }
  },
});
