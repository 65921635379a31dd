/** All nodes write the same snapshots, with valid receipts, although nodes and links fail. */
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerSecrets } from "@sealane/ledger";
import { verifySnapshot } from "@sealane/ledger/snapshot";
import { concatBytes, equalBytes, utf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { ask, put, seeds, startCluster } from "./support.js";

/** Seven such values are a state that spaces its snapshots by what is written. */
const LARGE = "v".repeat(40_000);

/** Runs a cluster with faults, and then for a while without. */
function runWithFaults(seed: number, filler: string): Cluster {
  const { cluster, nodes } = startCluster(seed, 3, { suite: nativeSuite, snapshotEvery: 8 });
  cluster.network.setFaults({ loss: 0.05, duplicate: 0.05, reorder: 0.05, reorderMs: 30, delayMs: [1, 20] });
  for (let step = 0; step < 60; step++) {
    const node = cluster.random.pick(nodes);
    const choice = cluster.random.float();
    if (choice < 0.7 && node.isUp) {
      const body = utf8(JSON.stringify({ value: `${filler}${step}` }));
      node.request({ method: "PUT", path: `/records/k${step % 7}`, body }, cluster.nowMs, () => {});
    } else if (choice < 0.8) {
      if (node.isUp) node.kill(cluster.random.pick(["lost-suffix", "torn-write"]));
      else expect(node.restart(cluster.nowMs)).toBe("up");
    } else if (choice < 0.86) {
      const other = cluster.random.pick(nodes);
      if (other !== node) cluster.network.cut(node.id, other.id, "both");
    } else if (choice < 0.96) cluster.network.heal();
    cluster.run(cluster.random.below(300));
  }
  cluster.network.heal();
  cluster.network.setFaults({ loss: 0, duplicate: 0, reorder: 0, delayMs: [1, 2] });
  for (const node of nodes) if (!node.isUp) expect(node.restart(cluster.nowMs)).toBe("up");
  cluster.until(() => cluster.primary !== undefined);
  for (let round = 0; round < 12; round++) {
    const { primary } = cluster;
    if (primary === undefined) continue;
    put(cluster, primary, `k${round % 7}`, `${filler}calm${round}`);
    if (round === 5) cluster.rotate(primary);
  }
  cluster.run(3_000);
  return cluster;
}

const runs = seeds(3).flatMap((seed) => [
  { seed, state: "small", filler: "", least: 4 },
  { seed, state: "large", filler: LARGE, least: 2 },
]);

it.each(runs)(
  "snapshots of a $state state are equal on all nodes and have valid receipts: seed $seed",
  async ({ seed, filler, least }) => {
    let taken = 0;
    const cluster = runWithFaults(seed, filler);
    const [first] = cluster.nodes as [SimulatedNode];
    const serviceCertificate = String(ask(cluster, first, "GET", "/node/network").body?.serviceCertificate);
    const bytesAt = new Map<number, Uint8Array>();
    for (const node of cluster.nodes) {
      expect(node.snapshots.committed.size).toBeGreaterThan(0);
      const secrets = new LedgerSecrets(node.disk.secrets ?? node.config.ledgerSecrets);
      for (const [at, { bytes, receipt }] of node.snapshots.committed) {
        taken += 1;
        expect(equalBytes(bytes, bytesAt.get(at) ?? bytes)).toBe(true);
        bytesAt.set(at, bytes);
        const options = { suite: nativeSuite, secrets, serviceCertificates: [serviceCertificate] };
        expect((await verifySnapshot(concatBytes(bytes, receipt), options)).base.seqno).toBe(at);
      }
    }
    expect(taken).toBeGreaterThanOrEqual(least);
  },
);

it("all nodes take the snapshots of a large state at the same entries, and only when much was written", () => {
  const { cluster, nodes } = startCluster(4, 3, { snapshotEvery: 8 });
  for (let round = 0; round < 70; round++)
    expect(put(cluster, nodes[0], `k${round % 7}`, `${LARGE}${round}`)).toBe(200);
  cluster.run(1_000);
  const taken = nodes.map(({ snapshots }) => [...snapshots.committed.keys()]);
  expect(taken).toEqual([taken[0], taken[0], taken[0]]);
  const [older, newer] = [...nodes[0].snapshots.committed.values()];
  if (older === undefined || newer === undefined) throw new Error("there are two snapshots");
  // Each write comes with a signature.
  const written = ((newer.seqno - older.seqno) / 2) * LARGE.length;
  expect(written / older.bytes.length).toBeGreaterThan(1.9);
  expect(written / older.bytes.length).toBeLessThan(3);
});
