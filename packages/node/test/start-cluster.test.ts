import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { startNode } from "../src/index.js";
import { startCluster } from "../src/testing.js";

test("a cluster starts with one call, takes writes, and leaves nothing behind", async () => {
  const cluster = await startCluster({ nodes: 2 });
  const client = connect(cluster);
  await client.put("ship-1", { name: "Vega" });
  expect((await client.get("ship-1")).value).toEqual({ name: "Vega" });
  client.close();
  await cluster[Symbol.asyncDispose]();
  await Promise.all(cluster.nodes.map(({ closed }) => closed));
});

test("when one node cannot start, no other keeps running", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-cluster-test-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  // A node finds this only when it claims its directory, while the others start.
  await mkdir(join(dir, "node1", "occupant"), { recursive: true });
  await expect(startCluster({ nodes: 3, dir })).rejects.toThrow();
  // Only a node that has stopped gives its directory free.
  for (const name of ["node0", "node2"]) {
    const node = await startNode({ dataDir: join(dir, name), service: { type: "resume" } });
    await node.stop();
  }
});

test("a kept service has ports that the system gives to nobody else, and continues on them", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-cluster-test-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const portsOfRun = async () => {
    const { nodes, stop } = await startCluster({ nodes: 1, dir });
    await stop();
    return nodes.flatMap((node) => [node.nodeAddress, node.apiAddress]).map((address) => Number(address.split(":")[1]));
  };
  const ports = await portsOfRun();
  expect(Math.max(...ports)).toBeLessThan(32_768);
  expect(await portsOfRun()).toEqual(ports);
});

test("an impossible number of nodes is refused", async () => {
  await expect(startCluster({ nodes: 0 })).rejects.toThrow("1 to 9 nodes");
});
