/**
 * The consortium replaces the ledger secret, and also the service key, while nodes write, join,
 * fail and restart.
 */
import { fromUtf8, utf8 } from "@sealane/wire";
import { parseNetworkState } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import type { Cluster, Rotation, SimulatedNode } from "../src/cluster.js";
import { put, readFrom, seeds, startCluster } from "./support.js";

function primaryOf(cluster: Cluster): SimulatedNode {
  cluster.until(() => cluster.primary !== undefined);
  return cluster.primary as SimulatedNode;
}

/** Writes at the primary, and waits until all nodes have the record. */
function write(cluster: Cluster, key: string): void {
  expect(put(cluster, primaryOf(cluster), key)).toBe(200);
  cluster.run(1_000);
}

function restartAll(cluster: Cluster, nodes: readonly SimulatedNode[]): void {
  for (const node of nodes) {
    node.kill();
    expect(node.restart(cluster.nowMs)).toBe("up");
  }
}

/** Sends the ballot to a node, and does not wait for the commit. */
function startRotation(
  cluster: Cluster,
  node: SimulatedNode,
  what: Rotation,
  answered: (status: number) => void = () => {},
): void {
  node.request({ method: "GET", path: "/node/network" }, cluster.nowMs, ({ status, body }) => {
    if (status !== 200) return;
    const ballot = cluster.rotationOf(parseNetworkState(JSON.parse(fromUtf8(body))), what);
    node.request(ballot, cluster.nowMs, (answer) => answered(answer.status));
  });
  cluster.run(5);
}

describe.each(["rotate-ledger-secret", "rotate-service-key"] as const)("%s: a new secret", (what) => {
  it("reaches every node, and old entries stay readable", () => {
    const { cluster, nodes } = startCluster(1);
    for (const round of [1, 2]) {
      write(cluster, `before${round}`);
      cluster.rotate(primaryOf(cluster), what);
      write(cluster, `after${round}`);
    }
    const secrets = nodes.map(({ disk }) => JSON.stringify(disk.secrets?.map(({ from, key }) => [from, [...key]])));
    expect(new Set(secrets).size).toBe(1);
    expect(nodes[0].disk.secrets).toHaveLength(3);
    for (const node of nodes) {
      for (const key of ["before1", "after1", "before2", "after2"]) expect(readFrom(cluster, node, key)).toBe(1);
    }
  });

  it("reaches a joining node in the join answer, and later ones in the ledger", () => {
    const { cluster } = startCluster(2);
    cluster.rotate(primaryOf(cluster), what);
    write(cluster, "early");
    const joiner = cluster.join(primaryOf(cluster));
    cluster.rotate(primaryOf(cluster), what);
    write(cluster, "late");
    expect([readFrom(cluster, joiner, "early"), readFrom(cluster, joiner, "late")]).toEqual([1, 1]);
    expect(joiner.disk.secrets?.map(({ isLearned }) => isLearned === true)).toEqual([false, false, true]);
    restartAll(cluster, [joiner]);
    write(cluster, "again");
    expect(readFrom(cluster, joiner, "again")).toBe(1);
  });

  it.each(seeds(4))("is dropped when its primary never commits it: seed %i", (seed) => {
    const { cluster, nodes } = startCluster(seed);
    const old = primaryOf(cluster);
    for (const node of nodes) if (node !== old) cluster.network.cut(old.id, node.id, "both");
    startRotation(cluster, old, what);
    cluster.until(() => cluster.primary !== old && cluster.primary !== undefined);
    if (seed % 2 === 0) cluster.rotate(primaryOf(cluster), what);
    write(cluster, "after");
    // only this node has the dropped secret on its disk
    if (seed % 4 === 0) restartAll(cluster, [old]);
    cluster.network.heal();
    cluster.until(() => readFrom(cluster, old, "after") === 1);
    cluster.rotate(primaryOf(cluster), what);
    write(cluster, "last");
    restartAll(cluster, nodes);
    write(cluster, "restarted");
    for (const node of nodes) expect(readFrom(cluster, node, "last")).toBe(1);
    expect(new Set(nodes.map(({ disk }) => disk.secrets?.map(({ from }) => from).join())).size).toBe(1);
  });
});

it("a node that has missed a new service key follows a primary that it has never known", () => {
  const { cluster, nodes } = startCluster(1);
  const [first, second, late] = nodes;
  late.kill();
  const fourth = cluster.join(first);
  cluster.remove(second, first);
  second.kill();
  cluster.rotate(first, "rotate-service-key");
  write(cluster, "missed");
  first.kill();
  expect(late.restart(cluster.nowMs)).toBe("up");
  cluster.until(() => cluster.primary === fourth, 60_000);
  write(cluster, "after");
  expect(readFrom(cluster, late, "missed")).toBe(1);
});

it.each(seeds(6))("a new secret loses no acknowledged write, with faults: seed %i", (seed) => {
  const { cluster, nodes } = startCluster(99 + seed);
  const { random } = cluster;
  cluster.network.setFaults({ loss: 0.05, duplicate: 0.05, reorder: 0.05, reorderMs: 30, delayMs: [1, 20] });
  for (const { disk } of nodes) disk.latencyMs = [1, 60];
  const acknowledged = new Set<string>();
  let rotations = 0;
  for (let step = 0; step < 60; step++) {
    const node = random.pick(nodes);
    const choice = random.float();
    if (choice < 0.5 && node.isUp) {
      const request = { method: "PUT", path: `/records/k${step}`, body: utf8('{"value":1}') };
      node.request(request, cluster.nowMs, ({ status }) => status === 200 && acknowledged.add(`k${step}`));
    } else if (choice < 0.65 && node.isUp) {
      startRotation(cluster, node, "rotate-ledger-secret", (status) => {
        if (status === 200) rotations += 1;
      });
    } else if (choice < 0.75) {
      if (node.isUp) node.kill(random.pick(["lost-suffix", "torn-write", "reordered-writes"]));
      else expect(node.restart(cluster.nowMs)).toBe("up");
    } else if (choice < 0.83) {
      const other = random.pick(nodes);
      if (other !== node) cluster.network.cut(node.id, other.id, choice < 0.79 ? "both" : "one-way");
    } else if (choice < 0.92) cluster.network.heal();
    cluster.run(random.below(400));
  }
  expect(acknowledged.size).toBeGreaterThan(0);
  expect(rotations).toBeGreaterThan(0);
  cluster.network.heal();
  cluster.network.setFaults({ loss: 0, duplicate: 0, reorder: 0, delayMs: [1, 2] });
  for (const node of nodes) if (!node.isUp) expect(node.restart(cluster.nowMs)).toBe("up");
  cluster.rotate(primaryOf(cluster));
  write(cluster, "last");
  restartAll(cluster, nodes);
  write(cluster, "restarted");
  for (const node of nodes) {
    const missing = [...acknowledged, "last", "restarted"].filter((key) => readFrom(cluster, node, key) !== 1);
    expect(missing).toEqual([]);
  }
});
