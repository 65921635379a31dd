/** Calls the application on a real node, as any program can. */
import { connect } from "sealane/client";
import { startCluster } from "sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import app from "../src/app.ts";

const users = { ada: { apiKey: "ada's key", roles: ["clerk"] }, grace: { apiKey: "grace's key", roles: ["manager"] } };

test("only a manager approves, and a proof names her", { timeout: 60_000 }, async () => {
  const cluster = await startCluster({ app, nodes: 1, users });
  onTestFinished(() => cluster.stop());
  const as = ({ apiKey }: { readonly apiKey: string }) => {
    const { urls, serviceCertificate } = cluster;
    return connect<typeof app>({ urls, serviceCertificate, headers: () => ({ "x-api-key": apiKey }) });
  };
  const [ada, grace] = [as(users.ada), as(users.grace)];

  const params = { id: "2026-001" };
  await ada.call("PUT /invoices/:id", { params, body: { supplier: "Vega Shipping", total: 900 } });
  await expect(ada.call("POST /invoices/:id/approval", { params })).rejects.toMatchObject({ code: "forbidden" });
  await grace.call("POST /invoices/:id/approval", { params });

  const { facts } = await ada.proof({ endpoint: "/invoices/2026-001/history" }); // It throws unless the proof holds.
  expect(facts.change?.caller).toBe("grace");
});
