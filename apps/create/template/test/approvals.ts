/**
 * What simulated clients do, and what must hold on simulated nodes, which crash, lose messages and
 * break their disks.
 */
import { defineSimulation, type Workload } from "sealane/sim";
import app, { invoices } from "../src/app.ts";

const NUMBERS = ["1", "2", "3", "4", "5", "6", "7", "8"];

const staff: Workload<string, void> = {
  next: (random) => random.pick(NUMBERS),
  *run(id) {
    const body = { supplier: "Vega Shipping", total: 900 };
    yield { method: "PUT", path: `/invoices/${id}`, body, headers: { "x-api-key": "ada's key" } };
    yield { method: "POST", path: `/invoices/${id}/approval`, headers: { "x-api-key": "grace's key" } };
  },
};

export default defineSimulation({
  app,
  users: { ada: { apiKey: "ada's key", roles: ["clerk"] }, grace: { apiKey: "grace's key", roles: ["manager"] } },
  workload: () => staff,
  seeds: 3, // more seeds find more
  durationMs: 5_000, // of virtual time
  judge(committed, operations) {
    const confirmed = operations.filter(({ outcome }) => outcome.type === "ok");
    if (confirmed.length === 0) throw new Error("no approval was confirmed");
    for (const { input: id } of confirmed) {
      if (committed.map(invoices).get(id)?.state !== "approved") throw new Error(`the approval of ${id} is lost`);
    }
  },
});
