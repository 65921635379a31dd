/**
 * Nodes join and leave. The service keeps all acknowledged writes, and does not depend on nodes
 * that left.
 */
import { recordsApp } from "@sealane/node/core";
import { type NodeId, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import type { Cluster, NodeObserver, SimulatedNode } from "../src/cluster.js";
import { ClusterChecks } from "../src/simulation/cluster-checks.js";
import { ask, put, putAtPrimary, readFrom, seeds, startCluster } from "./support.js";

function phase(cluster: Cluster, node: SimulatedNode): string | undefined {
  return node.state(cluster.nowMs)?.phase;
}

describe("a removed node", () => {
  it("knows that it is retired and refuses requests, and the others forget it", () => {
    const { cluster, nodes } = startCluster(1);
    const [first, second, third] = nodes;
    expect(put(cluster, third, "before")).toBe(200);
    cluster.remove(third, first);
    expect(phase(cluster, third)).toBe("retired"); // the primary told it
    cluster.run(2_000);
    expect(third.state(cluster.nowMs)).toMatchObject({ role: "none", primary: null, channels: [] });
    const retired = { body: { error: { code: "retired" } } };
    expect(ask(cluster, third, "PUT", "/records/after", { value: 1 })).toMatchObject(retired);
    expect(ask(cluster, third, "GET", "/records/before")).toMatchObject(retired);
    for (const node of [first, second]) {
      const state = node.state(cluster.nowMs);
      expect(state?.channels).toHaveLength(1);
      const record = state?.nodes.find(({ id }) => id === third.id);
      expect(record).toMatchObject({ status: "retired", retiredCommitted: true });
    }
    third.kill();
    expect(put(cluster, second, "after")).toBe(200);
  });

  it("hands over its role if it is the primary, before an election timeout", () => {
    const { cluster, nodes } = startCluster(2);
    const [first, second, third] = nodes;
    const view = first.state(cluster.nowMs)?.view ?? 0;
    cluster.remove(first, first);
    expect(phase(cluster, first)).toBe("retired");
    cluster.until(() => cluster.primary !== undefined, 450); // less than half an election timeout
    expect([second, third]).toContain(cluster.primary);
    expect(cluster.primary?.state(cluster.nowMs)?.view).toBe(view + 1);
    first.kill();
    putAtPrimary(cluster, "after");
  });

  it("may be a primary that dies between the two entries of its retirement", () => {
    const { cluster, nodes } = startCluster(3);
    const [first, second] = nodes;
    // The node answers when the first entry commits. It writes the second entry after that.
    let status: number | undefined;
    first.request(cluster.ballotFor(first.id, "remove-node"), cluster.nowMs, (answer) => {
      status = answer.status;
      first.kill();
    });
    cluster.until(() => !first.isUp);
    expect(status).toBe(200);
    putAtPrimary(cluster, "after");
    const record = () => second.state(cluster.nowMs)?.nodes.find(({ id }) => id === first.id);
    cluster.until(() => record()?.retiredCommitted === true);
  });

  it("may be down at the time. It asks the others later and disturbs nobody", () => {
    const checks = new ClusterChecks(); // they must accept this way to retire
    const { cluster, nodes } = startCluster(4, 3, { observer: checks, app: checks.through(recordsApp) });
    const [first, second, third] = nodes;
    third.kill();
    cluster.remove(third, second);
    const before = first.state(cluster.nowMs);
    third.restart(cluster.nowMs);
    cluster.run(10_000);
    expect(first.state(cluster.nowMs)).toMatchObject({ view: before?.view, role: "primary" });
    expect(first.state(cluster.nowMs)?.channels).toHaveLength(1);
    expect(third.state(cluster.nowMs)).toMatchObject({ phase: "retired", role: "none", channels: [] });
    expect(put(cluster, second, "after")).toBe(200);
  });

  it("may miss the message about its retirement. The others ignore its votes", () => {
    const { cluster, nodes } = startCluster(15);
    const [first, , third] = nodes;
    const view = first.state(cluster.nowMs)?.view;
    first.request(cluster.ballotFor(third.id, "remove-node"), cluster.nowMs, ({ status }) => expect(status).toBe(200));
    cluster.until(() => first.state(cluster.nowMs)?.nodes.some(({ retiredCommitted }) => retiredCommitted) === true);
    cluster.network.cut(first.id, third.id, "both"); // the message is lost
    cluster.run(20);
    cluster.network.heal();
    cluster.until(() => third.state(cluster.nowMs)?.role === "candidate");
    cluster.until(() => phase(cluster, third) === "retired", 5_000);
    expect(first.state(cluster.nowMs)).toMatchObject({ view, role: "primary" });
  });

  it("warns its operator when most nodes that it knows are gone, and disturbs nobody", () => {
    const witnesses: NodeId[] = [];
    const observer: NodeObserver = {
      handleStart() {},
      handleOutput(_, output) {
        if (output.type === "event" && output.event.type === "removal-unconfirmed") witnesses.push(...output.event.by);
      },
      handleTurn() {},
      handleEnd() {},
    };
    const { cluster, nodes } = startCluster(16, 3, { observer });
    const [first, second, third] = nodes;
    third.kill();
    for (const _ of [1, 2]) cluster.join(first);
    for (const gone of [third, second]) cluster.remove(gone, first);
    second.kill();
    const view = first.state(cluster.nowMs)?.view;
    third.restart(cluster.nowMs);
    cluster.run(10_000);
    expect(witnesses).toEqual([first.id]); // the only one that it knew before
    expect(phase(cluster, third)).toBe("active"); // as far as it knows
    expect(first.state(cluster.nowMs)).toMatchObject({ view, role: "primary" });
  });

  it("stays retired after a restart", () => {
    const { cluster, nodes } = startCluster(5, 2);
    const [first, second] = nodes;
    cluster.remove(second, first);
    cluster.until(() => phase(cluster, second) === "retired");
    cluster.run(100);
    second.kill();
    second.restart(cluster.nowMs);
    cluster.until(() => phase(cluster, second) === "retired", 5_000);
    expect(put(cluster, first, "after")).toBe(200);
  });
});

describe("replacing all nodes", () => {
  it("works one by one, with writes and network faults", () => {
    for (const seed of seeds(4)) {
      const { cluster, nodes } = startCluster(5 + seed);
      cluster.network.setFaults({ loss: 0.02, duplicate: 0.02, reorder: 0.02, reorderMs: 20, delayMs: [1, 10] });
      const acknowledged = new Set<string>();
      let sent = 0;
      const write = (rounds: number): void => {
        for (let round = 0; round < rounds; round++) {
          for (const node of cluster.nodes.filter(({ isUp }) => isUp)) {
            const key = `k${sent++}`;
            const request = { method: "PUT", path: `/records/${key}`, body: utf8('{"value":1}') };
            node.request(request, cluster.nowMs, ({ status }) => status === 200 && acknowledged.add(key));
          }
          cluster.run(20);
        }
      };
      for (const old of nodes) {
        write(5);
        cluster.until(() => cluster.primary !== undefined);
        cluster.join(cluster.primary as SimulatedNode);
        write(1);
        cluster.remove(old, cluster.nodes.find((node) => node.isUp && node !== old) as SimulatedNode);
        write(3);
        cluster.run(1_500);
        old.kill();
      }
      putAtPrimary(cluster, "last");
      cluster.run(2_000);
      expect(acknowledged.size).toBeGreaterThan(30);
      const left = cluster.nodes.filter(({ isUp }) => isUp);
      expect(left).toHaveLength(3);
      for (const node of left) {
        const missing = [...acknowledged, "last"].filter((key) => readFrom(cluster, node, key) === undefined);
        expect(missing, `seed ${seed}`).toEqual([]);
      }
    }
  });

  it("works with three ballots at the same time", () => {
    const { cluster, nodes } = startCluster(10);
    const [first] = nodes;
    const added = [cluster.join(first), cluster.join(first), cluster.join(first)];
    putAtPrimary(cluster, "before");
    const answers: number[] = [];
    for (const old of nodes) {
      first.request(cluster.ballotFor(old.id, "remove-node"), cluster.nowMs, ({ status }) => answers.push(status));
    }
    cluster.until(() => answers.length === 3);
    expect(answers).toEqual([200, 200, 200]);
    cluster.until(() => added.includes(cluster.primary as SimulatedNode));
    cluster.until(() => nodes.every((node) => phase(cluster, node) === "retired"));
    for (const node of nodes) node.kill();
    putAtPrimary(cluster, "after");
    for (const node of added) {
      const trusted = node.state(cluster.nowMs)?.nodes.filter(({ status }) => status === "trusted");
      expect(trusted).toHaveLength(3);
    }
  });

  it("does not lock out a node that was down, as long as one old node answers", () => {
    const { cluster, nodes } = startCluster(14);
    const [first, second, third] = nodes;
    third.kill();
    const fourth = cluster.join(first);
    const fifth = cluster.join(first);
    cluster.run(500);
    cluster.remove(second, fourth);
    second.kill();
    cluster.remove(first, fourth);
    putAtPrimary(cluster, "meanwhile");
    third.restart(cluster.nowMs);
    cluster.until(() => third.state(cluster.nowMs)?.role === "backup" && cluster.primary !== undefined, 10_000);
    cluster.until(() => third.state(cluster.nowMs)?.committed === fifth.state(cluster.nowMs)?.committed, 10_000);
    first.kill();
    fourth.kill(); // now the service needs the third node
    putAtPrimary(cluster, "after");
  });
});

it("three nodes survive a power failure and the loss of one node, right after the third has joined", () => {
  /** Whether the node knows after a restart that the last configuration is committed. */
  const storedCommit = ({ replication, disk }: SimulatedNode): boolean =>
    (replication?.configurations.at(-1)?.seqno ?? Number.POSITIVE_INFINITY) <= disk.hardState.commitSeqno;
  for (const seed of seeds(6)) {
    const { cluster, nodes } = startCluster(seed, 3, {}, 0);
    cluster.until(() => nodes.every(storedCommit), 3 * 100); // three heartbeats, without a write
    for (const node of nodes) node.kill();
    const left = nodes.filter((_, index) => index !== seed % 2);
    for (const node of left) node.restart(cluster.nowMs);
    cluster.until(() => left.some((node) => node.role === "primary"), 3 * 1_000);
    putAtPrimary(cluster, "after");
  }
});

describe("the service refuses", () => {
  it("to remove its only node, or the only node that has taken part", () => {
    const { cluster, nodes } = startCluster(11, 1);
    const [first] = nodes;
    const remove = (node: SimulatedNode) => cluster.ask(first, cluster.ballotFor(node.id, "remove-node"))?.status;
    expect(remove(first)).toBe(409);
    const second = cluster.join(first);
    second.kill();
    cluster.until(() => cluster.primary === undefined);
    second.restart(cluster.nowMs);
    putAtPrimary(cluster, "x");
    expect(remove(second)).toBe(200);
    cluster.until(() => first.role === "primary");
    expect(remove(first)).toBe(409);
  });

  it("to trust a removed id again", () => {
    const { cluster, nodes } = startCluster(12);
    const [first, , third] = nodes;
    cluster.remove(third, first);
    expect(cluster.ask(first, cluster.ballotFor(third.id, "trust-node"))?.status).toBe(409);
    // a repeated ballot
    expect(cluster.ask(first, cluster.ballotFor(third.id, "remove-node"))?.status).toBe(200);
  });
});

it.each([true, false])("a node that was disconnected replaces the primary only without pre-votes: %s", (preVote) => {
  const { cluster, nodes } = startCluster(13, 3, { voting: { preVote } });
  const [first, second, third] = nodes;
  const view = first.state(cluster.nowMs)?.view ?? 0;
  for (const other of [first, second]) cluster.network.cut(third.id, other.id, "both");
  expect(put(cluster, first, "meanwhile")).toBe(200);
  cluster.run(10_000);
  cluster.network.heal();
  cluster.run(5_000);
  const later = first.state(cluster.nowMs)?.view ?? 0;
  if (preVote) expect(nodes.map((node) => node.state(cluster.nowMs)?.primary)).toEqual(nodes.map(() => first.id));
  expect(later > view).toBe(!preVote);
});
