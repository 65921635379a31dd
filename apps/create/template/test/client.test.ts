/** Calls the application on a real node, as any program can. */
import { connect } from "sealane/client";
import { startCluster } from "sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import app from "../src/app.ts";

test("a vote counts, and its receipt proves it", { timeout: 60_000 }, async () => {
  const cluster = await startCluster({ app, nodes: 1 });
  onTestFinished(() => cluster.stop());
  const api = connect<typeof app>(cluster);

  const { txId, count } = await api.call("POST /votes", { body: { dish: "soup" } });
  expect(count).toBe(1);
  expect(await api.call("GET /votes")).toContainEqual({ dish: "soup", count: 1 });
  await api.receipt(txId); // It throws an error unless the receipt proves this transaction.
});
