/** The attack "put an old disk back", with the real demo, its nodes and a witness. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { until } from "../src/cluster/until.js";
import type { AttackView, ClusterView } from "../src/server/feed.js";
import { isAlive, runDemo } from "./built.js";

need("ps");

const TEST_MS = 600_000;

async function started(nodes: number) {
  const dataDir = mkdtempSync(join(tmpdir(), "sealane-old-disk-"));
  const demo = runDemo(["--port", "0", "--nodes", String(nodes), "--data-dir", dataDir]);
  onTestFinished(async () => {
    demo.child.kill("SIGTERM");
    await demo.ended;
    rmSync(dataDir, { recursive: true, force: true, maxRetries: 10 });
  });
  const [, url = ""] = await demo.printed(/Open (http:\S+)\//);
  const post = (path: string, body = {}) =>
    fetch(url + path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
  /** The processes that the demo has started, and that still run. */
  const children = () =>
    execFileSync("ps", ["-A", "-ww", "-o", "ppid=,pid=,args="], { encoding: "utf8" })
      .split("\n")
      .map((line) => line.trim().split(/\s+/))
      .filter(([parent]) => Number(parent) === demo.child.pid)
      .map(([, pid, ...args]) => ({ pid: Number(pid), isWitness: args.includes("witness") }));
  const witness = () =>
    until("the witness runs", () => children().find(({ isWitness }) => isWitness), { timeoutMs: TEST_MS });
  return { demo, dataDir, url, post, children, witness };
}

test("a witness catches it, and the service keeps its honest history", { timeout: TEST_MS }, async () => {
  const { dataDir, url, post, children, witness } = await started(2);
  // The server answers with the types of feed.ts.
  const { nodes, certificateFile } = (await (await fetch(`${url}/api/cluster`)).json()) as ClusterView;
  const serviceCertificate = readFileSync(certificateFile, "utf8");
  const client = connect({ urls: nodes.map(({ apiUrl }) => apiUrl), serviceCertificate });
  onTestFinished(() => client.close());
  await client.put("before", 1);

  await post("/api/links", { a: 0, b: 1, cut: true });
  expect(await (await post("/api/attacks/disk")).json()).toEqual({
    error: expect.stringContaining("needs all nodes"),
  });
  await post("/api/links", { a: 0, b: 1, cut: false });

  const attack = post("/api/attacks/disk");
  await witness();
  for (const path of ["/api/writes", "/api/nodes", "/api/nodes/0/restart"])
    expect((await post(path, { key: "meanwhile", value: 1 })).status).toBe(409);
  const outcome = (await (await attack).json()) as AttackView;
  expect(outcome).toMatchObject({
    by: "witness",
    code: expect.stringMatching(/^refused a checkpoint of .* the cosigned one/),
  });

  expect(children().map(({ isWitness }) => isWitness)).toEqual([false, false]);
  expect(readdirSync(dataDir).sort()).toEqual(["cluster.json", "node0", "node1"]);
  await client.put("after", 2);
  expect(await client.get(/invoice-\d+/.exec(outcome.done)?.[0] ?? "")).toMatchObject({ value: 100 });
  expect(await client.get("before")).toMatchObject({ value: 1 });
});

test("the witness ends when the demo is killed", { timeout: TEST_MS }, async () => {
  const { demo, post, witness } = await started(1);
  post("/api/attacks/disk").catch(() => undefined);
  const { pid } = await witness();
  demo.child.kill("SIGKILL");
  await until("the witness is gone", () => !isAlive(pid) || undefined, { timeoutMs: 30_000 });
});
