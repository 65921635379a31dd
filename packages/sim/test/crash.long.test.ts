/** Backups notice a crash at once, and nothing else makes them depose a primary that works. */
import { describe, expect, it } from "vitest";
import type { Cluster, Fault, FaultKind, SimulatedNode } from "../src/cluster.js";
import { SeededRandom, simulate } from "../src/index.js";
import { registersSubject } from "../src/registers.js";
import { ALLOWED, runWithLeases } from "./lease-runs.js";
import { put, putAtPrimary, seeds, startCluster } from "./support.js";

/** No timer helps within a test. */
const NEVER_MS = 600_000;
const CRASH: Fault = { kind: "crash", node: 0, forMs: NEVER_MS };
/** Frames overtake each other on different links, so backups notice a crash at different times. */
const network = { delayMs: [1, 8] } as const;

/** Sends writes without waiting for their answers, so that the backups' logs differ. */
function keepWriting(cluster: Cluster, node: SimulatedNode, forMs: number, everyMs: number): void {
  const body = new TextEncoder().encode('{"value":1}');
  for (let afterMs = 0; afterMs < forMs; afterMs += everyMs) {
    const write = () => node.request({ method: "PUT", path: "/records/load", body }, cluster.nowMs, () => {});
    cluster.at(cluster.nowMs + afterMs, write);
  }
}

describe.each([3, 5])("after the primary of %i nodes has crashed", (size) => {
  it.each(seeds(10))("the first election succeeds, and no timeout has run out: seed %i", (seed) => {
    const { cluster, nodes } = startCluster(seed, size, { electionTimeoutMs: NEVER_MS, network });
    const view = nodes[0].replication?.view ?? 0;
    for (const node of nodes) node.disk.latencyMs = [1, 10];
    keepWriting(cluster, nodes[0], 100, 3);
    cluster.run(50 + (seed % 50));
    cluster.inject(CRASH);
    putAtPrimary(cluster, "after", 350);
    expect(cluster.primary?.replication?.view).toBe(view + 1);
  });
});

it("a write that reaches a backup during the election waits for the next primary", () => {
  const { cluster, nodes } = startCluster(1, 3, { electionTimeoutMs: NEVER_MS });
  cluster.inject(CRASH);
  cluster.until(() => nodes[1].replication?.primary === undefined);
  expect(put(cluster, nodes[1], "during")).toBe(200);
});

it("a backup that cannot win refuses writes", () => {
  const { cluster, nodes } = startCluster(1, 2, { electionTimeoutMs: NEVER_MS, commitTimeoutMs: NEVER_MS });
  cluster.inject(CRASH);
  cluster.until(() => nodes[1].replication?.primary === undefined);
  expect(put(cluster, nodes[1], "during")).toBe(503);
});

it("a primary that restarts at once does not hold up the election", () => {
  const { cluster } = startCluster(1, 3, { electionTimeoutMs: NEVER_MS });
  cluster.inject({ ...CRASH, forMs: 2 });
  putAtPrimary(cluster, "after", 350);
});

it("with leases, the election begins when the promises have ended", () => {
  const { cluster } = startCluster(1, 3, { electionTimeoutMs: 10_000, voting: { readLease: { clockDriftMax: 0 } } });
  cluster.inject(CRASH);
  cluster.run(4_890);
  expect(cluster.primary).toBeUndefined();
  putAtPrimary(cluster, "after", 350);
});

it.each(seeds(5))("nodes that stand still together keep their primary: seed %i", (seed) => {
  const { cluster, nodes } = startCluster(seed, 3, { network });
  const view = nodes[0].replication?.view;
  // The backups run again first.
  for (const node of [0, 1, 2]) cluster.inject({ kind: "pause", node, forMs: node === 0 ? 5_100 : 5_000 });
  cluster.run(8_000);
  expect(nodes.map(({ replication }) => replication?.view)).toEqual([view, view, view]);
  expect(cluster.primary).toBe(nodes[0]);
});

it.each(seeds(100))("one broken link deposes no primary: seed %i", (seed) => {
  const random = new SeededRandom(seed);
  const size = random.pick([2, 3, 3, 3, 4, 5]);
  const { cluster, nodes } = startCluster(seed, size, { network });
  const [primary] = nodes;
  const view = primary.replication?.view;
  // Most broken links end at the primary.
  const one = random.chance(0.8) ? 0 : random.below(size);
  const other = (one + 1 + random.below(size - 1)) % size;
  const [a, b] = random.chance(0.5) ? [one, other] : [other, one];
  const how = random.pick(["silent", "resetting", "refusing", "refusing"] as const);
  // A primary that loses its only backup has no majority, and steps down after the timeout.
  const forMs = size === 2 && how !== "resetting" ? 500 : 3_000;
  const everyMs = random.pick([30, 170, 1_100]);
  cluster.inject({ kind: "broken-link", a, b, how, isOneWay: random.chance(0.5), everyMs, forMs });
  // An idle service is at greater risk, because the backup that is cut off is not behind.
  if (random.chance(0.3)) keepWriting(cluster, primary, forMs, 150);
  cluster.run(forMs + 1_000);
  expect(cluster.nodes.map(({ replication }) => [replication?.view, replication?.primary])).toEqual(
    cluster.nodes.map(() => [view, primary.id]),
  );
});

describe("with crashes, and connections that are reset or refused", () => {
  const kinds: FaultKind[] = ["crash", "broken-link", "connection-reset", "pause", "slow-disk", "delay", "restart"];

  it.each(seeds(6))("all checks hold: seed %i", (seed) => {
    const subject = registersSubject({ keys: 2 });
    const report = simulate({ seed, nodes: 3 + (seed % 3), subject, durationMs: 10_000, kinds, intensity: 14 });
    expect(report.violation).toBeUndefined();
  });

  it.each(seeds(3))("reads by lease are linearizable: seed %i", (seed) => {
    // The primary is cut off but runs, and both backups believe that it has crashed.
    const plan = [0, 1, 2].flatMap((b) =>
      [1, 2].map((step) => {
        const link = { kind: "broken-link", a: (b + step) % 3, b, how: "refusing", isOneWay: false } as const;
        return { atMs: 600 + b * 2_400, fault: { ...link, everyMs: 2_000, forMs: 1_500 } };
      }),
    );
    expect(runWithLeases({ seed, plan }).violation).toBeUndefined();
    expect(runWithLeases({ seed, kinds, intensity: 10, clockDriftMax: ALLOWED }).violation).toBeUndefined();
  });
});
