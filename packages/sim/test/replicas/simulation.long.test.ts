import { describe, expect, test } from "vitest";
import { seeds } from "../support.js";
import { Cluster, type ClusterOptions } from "./cluster.js";

const STEPS = 2_500;
const SEEDS = seeds(4);

const kinds: readonly (Omit<ClusterOptions, "seed"> & { readonly name: string })[] = [
  { name: "3 replicas, ephemeral", replicas: 3, durability: "ephemeral" },
  { name: "5 replicas, ephemeral, pre-vote", replicas: 5, durability: "ephemeral", preVote: true },
  { name: "3 replicas, durable, crashes", replicas: 3, durability: "durable", eagerSend: true },
  { name: "3 replicas, ephemeral, deaf primaries", replicas: 3, durability: "ephemeral", deafPrimaries: true },
  { name: "5 replicas, durable, crashes, bounded flight", replicas: 5, durability: "durable", inFlightBytesMax: 2_000 },
  { name: "3 replicas, ephemeral, members swapped", replicas: 3, durability: "ephemeral", reconfigure: true },
  {
    name: "3 replicas, durable, crashes, members swapped",
    replicas: 3,
    durability: "durable",
    reconfigure: true,
    preVote: true,
  },
  {
    name: "3 replicas and spares, durable, crashes",
    replicas: 3,
    durability: "durable",
    reconfigure: true,
    spares: true,
  },
  {
    name: "5 replicas, durable, crashes, sticky",
    replicas: 5,
    durability: "durable",
    preVote: true,
    leaderStickiness: true,
  },
  { name: "3 replicas, durable, crashes, leases", replicas: 3, durability: "durable", leaseDrift: 0.05 },
  {
    name: "3 replicas, ephemeral, leases, members swapped",
    replicas: 3,
    durability: "ephemeral",
    leaseDrift: 0.2,
    reconfigure: true,
  },
];

describe.each(kinds)("$name", (kind) => {
  test(`no step breaks an invariant: ${SEEDS.length} seeds`, () => {
    const totals = { committed: 0, views: 0, restarts: 0, reads: 0, returns: 0 };
    for (const seed of SEEDS) {
      const cluster = new Cluster({ ...kind, seed });
      try {
        cluster.run(STEPS);
        cluster.settle();
      } catch (cause) {
        throw new Error(`seed ${seed}: repeat with npx vitest run test/replicas -t "${kind.name}"`, { cause });
      }
      totals.committed += cluster.commitSeqno;
      totals.views += cluster.viewMax;
      totals.restarts += cluster.restarts;
      totals.reads += cluster.reads;
      totals.returns += cluster.returns;
    }
    // The runs must have committed entries, answered reads, changed the primary and restarted
    // nodes.
    expect(totals.committed).toBeGreaterThan(20 * SEEDS.length);
    expect(totals.reads).toBeGreaterThan(SEEDS.length);
    expect(totals.views).toBeGreaterThanOrEqual(2 * SEEDS.length);
    expect(totals.restarts).toBeGreaterThanOrEqual(kind.durability === "durable" ? SEEDS.length : 0);
    expect(totals.returns).toBeGreaterThanOrEqual(kind.spares === true ? SEEDS.length : 0);
  });
});

test.each([
  // A backup commits up to an old signature, while a primary of a view in between still runs.
  ["3 replicas, ephemeral, deaf primaries", 81_442_002],
  // A primary crashes before it has written a retirement, and is elected again.
  ["3 replicas and spares, durable, crashes", 81_385_004],
  // A backup commits entries after a rollback, and crashes before its disk has done either.
  ["3 replicas, durable, crashes", 81_555_003],
])("a rare but correct run raises no alarm: %s", (name, seed) => {
  const cluster = new Cluster({ ...kinds.find((kind) => kind.name === name), seed });
  expect(() => cluster.run(STEPS)).not.toThrow();
});

test("without faults, each member in turn becomes primary on request, and no entry is lost", () => {
  const cluster = new Cluster({ seed: 1, replicas: 5, durability: "durable", preVote: true, leaderStickiness: true });
  for (const { id } of cluster.nodes.slice(1)) {
    const { commitSeqno } = cluster;
    cluster.handOver(id);
    cluster.settle();
    expect(cluster.primary?.id).toBe(id);
    expect(cluster.commitSeqno).toBeGreaterThan(commitSeqno);
  }
  expect(cluster.transfers).toBe(4);
});
