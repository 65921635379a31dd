/** One seed decides everything in a run, down to every byte on the network. */
import { utf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { FAULT_KINDS, planFaults } from "../src/cluster.js";
import { SeededRandom } from "../src/index.js";
import { seeds, startCluster } from "./support.js";

const DURATION_MS = 3_000;
const SNAPSHOT_EVERY = 8;
const SEEDS = seeds(60);

/** A short run with writes and about ten faults. Every second run takes snapshots. */
function run(seed: number) {
  const { cluster } = startCluster(seed, 3, seed % 2 === 0 ? { snapshotEvery: SNAPSHOT_EVERY } : {});
  const random = new SeededRandom(seed);
  cluster.schedule(planFaults({ random, nodes: 3, durationMs: DURATION_MS, intensity: 35 }));
  const endMs = cluster.nowMs + DURATION_MS;
  for (let write = 0; cluster.nowMs < endMs; write++) {
    const body = utf8(JSON.stringify({ value: random.u32() }));
    const node = random.pick(cluster.places);
    node.request({ method: "PUT", path: `/records/k${write}`, body }, cluster.nowMs, () => {});
    cluster.run(random.below(300));
  }
  cluster.healAll();
  cluster.run(1_000);
  return cluster;
}

it("a run repeats with its seed, and differs with another one", () => {
  const hashes = new Set<string>();
  const reached = new Set<string>();
  for (const seed of SEEDS) {
    const cluster = run(seed);
    expect(run(seed).trace.hash, `seed ${seed}`).toBe(cluster.trace.hash);
    hashes.add(cluster.trace.hash);
    for (const kind of cluster.reached.keys()) reached.add(kind);
  }
  hashes.add(run(0).trace.hash);
  expect(hashes.size).toBe(SEEDS.length + 1);
  // Every kind of fault has an effect. If chance has left one out, more runs follow.
  for (const seed of seeds(100).slice(SEEDS.length)) {
    if (reached.size >= FAULT_KINDS.length) break;
    for (const kind of run(seed).reached.keys()) reached.add(kind);
  }
  expect(reached).toEqual(new Set(FAULT_KINDS));
});
