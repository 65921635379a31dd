/** Nodes start from snapshots, although snapshots are damaged and parts of ledgers are archived. */
import { describe, expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { simulate } from "../src/index.js";
import { registersSubject } from "../src/simulation/registers-subject.js";
import { put, readFrom, startCluster } from "./support.js";

let written = 0;

function write(cluster: Cluster, count: number): void {
  for (let round = 0; round < count; round++) {
    cluster.until(() => cluster.primary !== undefined);
    expect(put(cluster, cluster.primary as SimulatedNode, `k${round % 9}`, ++written)).toBe(200);
  }
  cluster.run(1_000);
}

/** Two nodes with some snapshots. */
function startWithSnapshots(seed: number) {
  const { cluster, nodes } = startCluster(seed, 2, { snapshotEvery: 10 });
  const [first, second] = nodes;
  write(cluster, 25);
  return { cluster, first, second };
}

describe("a node", () => {
  it("joins and restarts from a snapshot", () => {
    const { cluster, first } = startWithSnapshots(1);
    const third = cluster.join(first);
    expect(third.startsFromSnapshot).toBe(1);
    expect(third.disk.ledger.firstSeqno).toBeGreaterThan(10);
    write(cluster, 15);
    third.kill("torn-write");
    expect(third.restart(cluster.nowMs)).toBe("up");
    expect(third.startsFromSnapshot).toBe(2);
    cluster.run(3_000);
    expect(readFrom(cluster, third, "k3")).toBe(readFrom(cluster, first, "k3"));
  });

  it("skips a damaged snapshot, and reads the whole ledger when it has no snapshot", () => {
    const { cluster, second } = startWithSnapshots(2);
    second.kill();
    expect([second.snapshots.damageNewest(), second.restart(cluster.nowMs)]).toEqual([true, "up"]);
    expect([second.startsFromSnapshot, second.unusableSnapshots]).toEqual([1, 1]);
    second.kill();
    while (second.snapshots.loseNewest());
    expect([second.restart(cluster.nowMs), second.startsFromSnapshot]).toEqual(["up", 1]);
  });

  it("does not start without snapshots when the start of its ledger is archived", () => {
    const { cluster, first, second } = startWithSnapshots(3);
    cluster.inject({ kind: "archive", node: 1 });
    expect(cluster.reached.get("archive")).toBe(1);
    expect(second.disk.ledger.firstSeqno).toBeGreaterThan(1);
    second.kill();
    expect(second.restart(cluster.nowMs)).toBe("up");
    cluster.run(2_000);
    expect(readFrom(cluster, second, "k3")).toBe(readFrom(cluster, first, "k3"));
    second.kill();
    while (second.snapshots.loseNewest());
    expect(second.restart(cluster.nowMs)).toBe("damaged");
  });

  it("joins when all other nodes have archived the start of their ledgers", () => {
    const { cluster, first, second } = startWithSnapshots(4);
    for (const node of [0, 1]) cluster.inject({ kind: "archive", node });
    expect(cluster.reached.get("archive")).toBe(2);
    for (const node of [first, second]) {
      node.kill(); // clears the entries in its memory
      node.restart(cluster.nowMs);
    }
    write(cluster, 1);
    const third = cluster.join(first);
    expect([third.startsFromSnapshot, readFrom(cluster, third, "k3") === readFrom(cluster, first, "k3")]).toEqual([
      1,
      true,
    ]);
  });

  it("survives lost snapshots and archived ledgers together with all checks", () => {
    const forMs = 500;
    const plan = [
      { atMs: 3_000, fault: { kind: "snapshot-damage", node: 1, forMs } },
      { atMs: 5_000, fault: { kind: "archive", node: 0 } },
      { atMs: 6_000, fault: { kind: "archive", node: 2 } },
      { atMs: 7_000, fault: { kind: "replace", node: 1 } },
      { atMs: 10_000, fault: { kind: "wiped", node: 2, forMs } },
      { atMs: 15_000, fault: { kind: "snapshot-lost", node: 0, forMs } },
    ] as const;
    const report = simulate({ seed: 5, subject: registersSubject(), plan, snapshotEvery: 10, durationMs: 17_000 });
    expect(report.violation).toBeUndefined();
    const kinds = new Set(plan.map(({ fault }) => fault.kind));
    expect(new Set(report.reached.keys())).toEqual(kinds);
  });
});
