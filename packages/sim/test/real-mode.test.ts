/** A simulated core runs in the mode of a real node, so it makes the same outputs. */
import type { NodeId } from "@sealane/wire";
import { expect, test } from "vitest";
import type { ClusterOptions } from "../src/cluster/cluster-options.js";
import { put, startCluster } from "./support.js";

/** Starts two nodes, and lets a third join from a snapshot. */
function startWithJoiner(options: Partial<ClusterOptions> = {}) {
  const outputs: { id: NodeId; type: string }[] = [];
  const observer: ClusterOptions["observer"] = {
    handleStart() {},
    handleOutput: ({ id }, { type }) => void outputs.push({ id, type }),
    handleTurn() {},
    handleEnd() {},
  };
  const { cluster, nodes } = startCluster(1, 2, { snapshotEvery: 10, observer, ...options });
  const [first, second] = nodes;
  for (let index = 0; index < 20; index++) put(cluster, first, `k${index}`);
  cluster.run(1_000);
  const joiner = cluster.join(first);
  cluster.run(5_000);
  const tellers = (wanted: string): NodeId[] => outputs.filter(({ type }) => type === wanted).map(({ id }) => id);
  return { cluster, first, second, joiner, tellers };
}

test("a core tells its host when it is ready, has left and is retired", () => {
  const { cluster, first, second, joiner, tellers } = startWithJoiner();
  expect(tellers("ready")).toEqual([first.id, second.id, joiner.id]);
  cluster.inject({ kind: "stop", node: 0, forMs: 100 });
  cluster.run(3_000);
  expect(tellers("left")).toEqual([first.id]);
  cluster.remove(joiner, second);
  cluster.until(() => tellers("retired").length > 0);
  expect(tellers("retired")).toEqual([joiner.id]);
});

test("a node that starts from a snapshot fetches the entries before it", () => {
  const { joiner } = startWithJoiner();
  expect([joiner.startsFromSnapshot, joiner.disk.ledger.firstSeqno]).toEqual([1, 1]);
});

test("with wholePast false, a node fetches nothing", () => {
  const { joiner, tellers } = startWithJoiner({ wholePast: false });
  expect(joiner.disk.ledger.firstSeqno).toBeGreaterThan(1);
  expect(tellers("fetch-past")).toEqual([]);
});
