/** Spares take the place of silent nodes. No write is lost, and every node keeps a place. */
import { utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { registersSubject } from "../src/simulation/registers-subject.js";
import { simulate } from "../src/simulation/simulate.js";
import { put, putAtPrimary, readFrom, seeds, startCluster } from "./support.js";

const replaceAfterMs = 3_000;

function startWithSpares(seed: number, spares: number, members = 3) {
  const { cluster, nodes } = startCluster(seed, members, { replaceAfterMs });
  const added = Array.from({ length: spares }, () => cluster.join(nodes[0], "trust-spare"));
  return { cluster, nodes, spares: added as [SimulatedNode, ...SimulatedNode[]] };
}

function phase(cluster: Cluster, node: SimulatedNode): string | undefined {
  return node.state(cluster.nowMs)?.phase;
}

/** The nodes that count, if their configuration is committed. */
function counting({ primary }: Cluster): readonly string[] | undefined {
  const { configurations = [], removedNodes = [] } = primary?.replication ?? {};
  return configurations.length === 1 && removedNodes.length === 0 ? configurations[0]?.nodes : undefined;
}

/** Runs until these nodes count, and know it. Until then, they need the nodes before them too. */
function untilCounting(cluster: Cluster, ...nodes: readonly SimulatedNode[]): void {
  const ids = nodes.map(({ id }) => id).sort();
  cluster.until(() => counting(cluster)?.join() === ids.join(), 4 * replaceAfterMs);
  cluster.run(500);
}

describe("a spare", () => {
  it("follows the log, but counts for no majority", () => {
    const { cluster, nodes, spares } = startWithSpares(1, 1);
    const [first, second, third] = nodes;
    const [spare] = spares;
    expect(put(cluster, spare, "through-the-spare")).toBe(200);
    cluster.run(500);
    expect(readFrom(cluster, spare, "through-the-spare")).toBe(1);
    expect(phase(cluster, spare)).toBe("spare");
    expect(
      first
        .state(cluster.nowMs)
        ?.nodes.filter(({ spare }) => spare)
        .map(({ id }) => id),
    ).toEqual([spare.id]);
    second.kill();
    third.kill();
    cluster.until(() => cluster.primary === undefined); // the spare is no help
  });

  it("takes the place of each node that dies, so the service survives one death after the other", () => {
    const { cluster, nodes, spares } = startWithSpares(2, 2);
    const [first, second, third] = nodes;
    third.kill();
    cluster.until(() => spares.some((node) => phase(cluster, node) === "active"));
    cluster.run(500);
    first.kill(); // the primary
    untilCounting(cluster, second, ...spares);
    second.kill();
    putAtPrimary(cluster, "after-three-deaths");
  });

  it("changes places with the silent node, which is the next spare when it returns", () => {
    const { cluster, nodes, spares } = startWithSpares(3, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    third.kill();
    untilCounting(cluster, first, second, fourth);
    expect(put(cluster, first, "meanwhile")).toBe(200);
    third.restart(cluster.nowMs);
    cluster.until(() => phase(cluster, third) === "spare");
    cluster.until(() => readFrom(cluster, third, "meanwhile") === 1);
    const { view } = first.state(cluster.nowMs) ?? {};
    cluster.run(5_000);
    expect(first.state(cluster.nowMs)).toMatchObject({ role: "primary", view }); // it disturbs nobody
    second.kill();
    untilCounting(cluster, first, third, fourth);
    first.kill();
    putAtPrimary(cluster, "after-two-deaths");
  });

  it("does not replace a node that restarts or is cut off for a shorter time", () => {
    const { cluster, nodes } = startWithSpares(4, 1);
    for (const node of nodes) {
      node.kill();
      cluster.run(replaceAfterMs / 2);
      node.restart(cluster.nowMs);
      cluster.until(() => node.state(cluster.nowMs)?.primary !== null && cluster.primary !== undefined);
      cluster.run(1_500);
    }
    untilCounting(cluster, ...nodes);
  });

  it("replaces nobody on the side of a broken network that has no majority", () => {
    const { cluster, nodes, spares } = startWithSpares(5, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    for (const near of [first, fourth]) for (const far of [second, third]) cluster.network.cut(near.id, far.id, "both");
    cluster.run(3 * replaceAfterMs);
    expect([second, third]).toContain(cluster.primary);
    untilCounting(cluster, ...nodes);
    expect(first.replication?.commitSeqno).toBeLessThan(cluster.primary?.replication?.commitSeqno ?? 0);
    cluster.network.heal();
    cluster.run(2 * replaceAfterMs);
    untilCounting(cluster, ...nodes); // all are heard again, so all keep their places
    expect(phase(cluster, fourth)).toBe("spare");
    putAtPrimary(cluster, "after");
  });

  it("can be the node that was the primary before it was cut off", () => {
    const { cluster, nodes, spares } = startWithSpares(6, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    for (const other of [second, third, fourth]) cluster.network.cut(first.id, other.id, "both");
    untilCounting(cluster, second, third, fourth);
    putAtPrimary(cluster, "meanwhile");
    cluster.network.heal();
    cluster.until(() => phase(cluster, first) === "spare" && readFrom(cluster, first, "meanwhile") === 1);
    expect(first.replication?.role).toBe("backup");
  });
});

describe("nodes change places", () => {
  it("one after the other when two of five are silent", () => {
    const { cluster, nodes, spares } = startWithSpares(9, 2, 5);
    const [first, second, third, fourth, fifth] = nodes as unknown as SimulatedNode[];
    if (first === undefined || second === undefined || third === undefined) throw new Error("there are five nodes");
    fourth?.kill();
    fifth?.kill();
    untilCounting(cluster, first, second, third, ...spares);
    first.kill();
    second.kill();
    putAtPrimary(cluster, "after-four-deaths");
  });

  it("although the primary dies before that is committed, and drops what nobody else has when it returns", () => {
    const { cluster, nodes, spares } = startWithSpares(10, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    third.kill();
    cluster.until(() => first.replication?.configurations.length === 2);
    first.kill();
    cluster.run(2 * replaceAfterMs);
    expect(cluster.primary).toBeUndefined(); // only one of the three members is left
    first.restart(cluster.nowMs);
    untilCounting(cluster, first, second, fourth);
    putAtPrimary(cluster, "after");
  });

  it("although the primary dies between the two entries", () => {
    const { cluster, nodes, spares } = startWithSpares(11, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    third.kill();
    const knowsCommit = ({ replication }: SimulatedNode) => replication?.removedNodes.includes(third.id) === true;
    cluster.until(() => knowsCommit(second));
    first.kill();
    putAtPrimary(cluster, "after");
    cluster.until(() => cluster.primary?.replication?.removedNodes.length === 0);
    for (const node of [first, third]) node.restart(cluster.nowMs);
    cluster.until(() => phase(cluster, third) === "spare");
    untilCounting(cluster, first, second, fourth);
  });

  it("for good: after a power failure, two of the three that count are enough", () => {
    for (const lost of [0, 1, 2]) {
      const { cluster, nodes, spares } = startWithSpares(12, 1);
      const [first, second, third] = nodes;
      third.kill();
      const counting = [first, second, ...spares];
      untilCounting(cluster, ...counting);
      for (const node of counting) node.kill();
      for (const node of counting) if (node !== counting[lost]) node.restart(cluster.nowMs);
      putAtPrimary(cluster, "after");
    }
  });

  it("and the old primary drops its uncommitted writes when it returns as a spare", () => {
    const { cluster, nodes, spares } = startWithSpares(13, 1);
    const [first, second, third] = nodes;
    const [fourth] = spares;
    for (const other of [second, third, fourth]) cluster.network.cut(first.id, other.id, "both");
    const answers: number[] = [];
    const write = { method: "PUT", path: "/records/lost", body: utf8('{"value":1}') };
    for (let count = 0; count < 3; count++) {
      first.request(write, cluster.nowMs, ({ status }) => answers.push(status));
      cluster.run(100);
    }
    untilCounting(cluster, second, third, fourth);
    cluster.network.heal();
    cluster.until(() => phase(cluster, first) === "spare");
    expect(answers).toHaveLength(3);
    expect(answers).not.toContain(200);
    expect(readFrom(cluster, first, "lost")).toBeUndefined();
  });
});

describe("members can vote", () => {
  it("to make the primary a spare, and to let a spare count again", () => {
    const { cluster, nodes } = startCluster(7);
    const [first, second, third] = nodes;
    expect(cluster.ask(first, cluster.ballotFor(first.id, "trust-spare"))?.status).toBe(200);
    untilCounting(cluster, second, third);
    cluster.until(() => phase(cluster, first) === "spare");
    cluster.run(10);
    expect(cluster.ask(second, cluster.ballotFor(first.id, "trust-node"))?.status).toBe(200);
    untilCounting(cluster, ...nodes);
    expect(phase(cluster, first)).toBe("active");
  });

  it("to remove a spare, which learns of it even if it was cut off", () => {
    for (const isCutOff of [false, true]) {
      const { cluster, nodes, spares } = startWithSpares(8, 1);
      const [spare] = spares;
      if (isCutOff) for (const { id } of nodes) cluster.network.cut(spare.id, id, "both");
      cluster.remove(spare, nodes[0]);
      cluster.run(500);
      expect(phase(cluster, spare)).toBe(isCutOff ? "spare" : "retired");
      cluster.network.heal();
      cluster.until(() => phase(cluster, spare) === "retired", 10_000);
    }
  });
});

it.each(seeds(12))("no write is lost while faults make nodes change places: seed %i", (seed) => {
  const spares = 1 + (seed % 2);
  const faults = seed % 3 === 0 ? {} : ({ kinds: ["kill", "partition", "pause", "restart", "loss"] } as const);
  const report = simulate({
    ...{ seed, spares, replaceAfterMs: 1_500, durationMs: 15_000, subject: registersSubject() },
    ...faults,
  });
  expect(report.violation).toBeUndefined();
  expect(report.operations.ok).toBeGreaterThan(50);
});
