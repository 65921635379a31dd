/**
 * An attacker with a stolen node key can stop the service, but not for long
 * (docs/spec/consensus.md §9.5).
 */
import { utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import type { Cluster, Fault, SimulatedNode } from "../src/cluster.js";
import { seeds, startCluster } from "./support.js";

const THEFT_MS = 20_000;
/** The time until the service accepts writes again: some failed elections, and a successful one. */
const RECOVERY_MS = 20_000;

/** Writes at any of the nodes. @throws {Error} when no write succeeds in time. */
function writeAnywhere(cluster: Cluster, nodes: readonly SimulatedNode[], withinMs: number): void {
  let isWritten = false;
  const ask = (): void => {
    if (isWritten) return;
    for (const node of nodes) {
      node.request({ method: "PUT", path: "/records/k", body: utf8('{"value":1}') }, cluster.nowMs, ({ status }) => {
        isWritten ||= status === 200;
      });
    }
    cluster.at(cluster.nowMs + 100, ask);
  };
  ask();
  cluster.until(() => isWritten, withinMs);
}

describe("an attacker with a node's key", () => {
  it.each(seeds(4))("stops the service with far later views only for a while: seed %i", (seed) => {
    const { cluster, nodes } = startCluster(seed);
    const [first, second, third] = nodes;
    cluster.inject({ kind: "stolen-key-views", node: 0, everyMs: 5, forMs: THEFT_MS });
    cluster.run(THEFT_MS);
    expect(cluster.reached.get("stolen-key-views")).toBe(1);
    writeAnywhere(cluster, [second, third], RECOVERY_MS);
    // The owner of the key missed the later views. If the service needs it, it has to catch up
    // first.
    second.kill();
    writeAnywhere(cluster, [first, third], THEFT_MS + RECOVERY_MS);
  });

  it("gets no answer for a node that joins, and cannot change another node's record", () => {
    const { cluster, nodes } = startCluster(1);
    const theft: Fault = { kind: "stolen-key-requests", node: 1, everyMs: 5, forMs: 1_000 };
    cluster.inject(theft);
    cluster.join(nodes[0]);
    cluster.run(theft.forMs); // the fault checks this when it ends
    expect(cluster.reached.get(theft.kind)).toBe(1);
  });
});

it("nodes that restart during a flood of forged key exchanges connect again after it", () => {
  const { cluster } = startCluster(1);
  cluster.inject({ kind: "wire-flood", probability: 1, forMs: 1_000 });
  for (const node of [0, 1, 2]) cluster.inject({ kind: "restart", node });
  cluster.run(1_000);
  expect(cluster.reached.get("wire-flood")).toBe(1);
  writeAnywhere(cluster, cluster.places, RECOVERY_MS);
});
