/** Nodes whose cache holds a few pages. */
import { LedgerSecrets } from "@sealane/ledger";
import { decodeSnapshot, encodeSnapshot } from "@sealane/ledger/snapshot";
import { expect, test } from "vitest";
import { simulate } from "../src/index.js";
import { registersSubject } from "../src/simulation/registers-subject.js";
import { put, putAtPrimary, readFrom, seeds, startCluster } from "./support.js";

const cacheBytes = 8 * 4_096;

test("a node that loses power at any step of a checkpoint starts from one, and has every write", () => {
  const { cluster, nodes } = startCluster(1, 1, { cacheBytes, snapshotEvery: 25 });
  const [node] = nodes;
  const model = new Map();
  let count = 0;
  // A checkpoint has fewer than 20 writes and syncs, so this reaches each step of two of them.
  for (let steps = 0; steps < 40; steps++) {
    node.pages.stepsLeft = steps;
    while (node.isUp) {
      const [key, value] = [`k${count % 30}`, `${count++}`.padEnd(500, ".")];
      if (put(cluster, node, key, value) === 200) model.set(key, value);
      else model.delete(key);
    }
    expect(node.restart(cluster.nowMs)).toBe("up");
    putAtPrimary(cluster, "up");
    for (const [key, value] of model) expect(readFrom(cluster, node, key)).toBe(value);
  }
  // The first cut comes before the first checkpoint.
  expect([node.pages.starts, node.pages.rebuilds]).toEqual([39, 0]);
});

test("a node with a page file writes the same snapshot as one that has its state in memory", () => {
  const { cluster, nodes } = startCluster(1, 1, { cacheBytes, snapshotEvery: 200 });
  for (let count = 0; count < 110; count++) put(cluster, nodes[0], `k${count}`, "x".repeat(40 * count));
  cluster.run(1_000);
  const [{ bytes }, { suite, ledgerSecrets }] = [nodes[0].snapshots.newest, nodes[0].config];
  const secrets = new LedgerSecrets(ledgerSecrets);
  const read = decodeSnapshot(suite, secrets, bytes);
  const again = encodeSnapshot(suite, secrets, {
    ...read,
    sealing: 2,
    maps: [...read.publicMaps, ...read.privateMaps],
  });
  expect(bytes.length).toBeGreaterThan(4 * cacheBytes);
  expect(Buffer.from(bytes).equals(again.bytes)).toBe(true);
});

test("a few large entries bring a snapshot too", () => {
  const { cluster, nodes } = startCluster(1, 1, { snapshotEvery: 100 });
  for (let count = 0; count < 12; count++) expect(put(cluster, nodes[0], "k", `${count}`.padEnd(50_000))).toBe(200);
  cluster.run(1_000);
  expect(nodes[0].snapshots.newest?.seqno).toBeLessThan(40);
});

test.each(seeds(2))("a cluster keeps its promises under faults, with seed %i", (seed) => {
  const options = { seed, cacheBytes, snapshotEvery: 25, durationMs: 15_000, intensity: 8 };
  const policy = { inDoubt: "repeat-by-id" } as const;
  expect(simulate({ ...options, policy, subject: registersSubject() }).violation).toBeUndefined();
});
