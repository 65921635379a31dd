/** The ledger's time against the true time. The deep run makes 1,000 of the random runs. */
import { expect, it } from "vitest";
import { trueTimeOfDay } from "../src/cluster/node-clock.js";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { simulateClocks } from "./clock-runs.js";
import { ask, put, putAtPrimary, seeds, startCluster } from "./support.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const YEAR_MS = 365 * DAY_MS;

it.each(seeds(2))("no stamp is ahead in run %i", (seed) => {
  const { violation, operations } = simulateClocks(seed);
  expect([violation?.message, operations.ok > 0]).toEqual([undefined, true]);
});

/** Writes once, and returns how far the stamp is ahead of the true time, in whole hours. */
function hoursAhead(cluster: Cluster): number {
  const key = `at-${cluster.nowMs}`;
  putAtPrimary(cluster, key);
  const { body } = ask(cluster, cluster.primary as SimulatedNode, "GET", `/records/${key}/history?times=true`);
  const [{ time }] = Object.values(body ?? {}).find(Array.isArray) as [{ time: string }];
  return Math.round((Date.parse(time) - trueTimeOfDay(cluster.nowMs)) / HOUR_MS) + 0;
}

function restartWith(cluster: Cluster, wrongByMs: readonly (number | "down")[]): void {
  for (const [index, node] of cluster.places.entries()) {
    node.kill();
    const byMs = wrongByMs[index] ?? "down";
    if (byMs === "down") continue;
    node.clock.wrongByMs = byMs;
    node.restart(cluster.nowMs);
  }
}

it.each([
  ["one clock of three is ahead, and a node is down", [0, DAY_MS, "down"], 0],
  ["one clock of two is ahead", [DAY_MS, 0], 0],
  ["two clocks of four are ahead", [DAY_MS, DAY_MS, 0, 0], 0],
  ["a night has passed for three nodes", [8 * HOUR_MS, 8 * HOUR_MS, "down"], 8],
  ["a year has passed for a single node", [YEAR_MS], 365 * 24],
  ["the clock of a single node is ten years ahead", [10 * YEAR_MS], 0],
] as const)("the first write after a restart has a confirmed time if %s", (_, clocks, hours) => {
  const { cluster } = startCluster(1, clocks.length);
  putAtPrimary(cluster, "a");
  restartWith(cluster, clocks);
  expect(hoursAhead(cluster)).toBe(hours);
});

it("a primary keeps its role if only one other clock answers, and differs", () => {
  const { cluster } = startCluster(1);
  restartWith(cluster, [0, DAY_MS, "down"]);
  putAtPrimary(cluster, "a");
  const statuses = Array.from({ length: 20 }, (_, index) => {
    cluster.run(250);
    return put(cluster, cluster.primary as SimulatedNode, `${index}`);
  });
  expect(new Set(statuses)).toEqual(new Set([200]));
});

it("a single node stamps no leap that is taken back, and says that it holds the time", () => {
  const { cluster, nodes } = startCluster(1, 1);
  nodes[0].clock.wrongByMs = YEAR_MS;
  expect([hoursAhead(cluster), nodes[0].vitals?.ledgerAheadMs]).toEqual([0, -YEAR_MS]);
  nodes[0].clock.wrongByMs = 0;
  expect([hoursAhead(cluster), nodes[0].vitals?.ledgerAheadMs]).toEqual([0, 0]);
});

it("a single node believes a leap that lasts, and a sleep at once", () => {
  const { cluster, nodes } = startCluster(1, 1);
  nodes[0].clock.wrongByMs = HOUR_MS;
  putAtPrimary(cluster, "a");
  cluster.run(30_000);
  expect(hoursAhead(cluster)).toBe(0);
  cluster.run(7_000);
  expect(hoursAhead(cluster)).toBe(1);
  cluster.skip(DAY_MS);
  expect(hoursAhead(cluster)).toBe(25);
});

it("a node reports a ledger whose time is ahead of its clock", () => {
  const { cluster, nodes } = startCluster(1, 1);
  restartWith(cluster, [DAY_MS]);
  putAtPrimary(cluster, "a");
  restartWith(cluster, [0]);
  expect([hoursAhead(cluster), Math.round((nodes[0].vitals?.ledgerAheadMs ?? 0) / HOUR_MS)]).toEqual([24, 24]);
});

it("a question about now from a clock that is a little ahead waits for that time", () => {
  const { cluster, nodes } = startCluster(1, 1);
  put(cluster, nodes[0], "a");
  const statusOf = (query: string, aheadMs: number) => {
    const time = new Date(trueTimeOfDay(cluster.nowMs) + aheadMs).toISOString();
    return ask(cluster, nodes[0], "GET", `/records/a/history?${query}=${time}`).status;
  };
  const queries = ["at", "proof=true&at", "proof=true&proofVersion=2&record=true&at"];
  for (const query of queries) expect([500, 4_000, 60_000].map((ms) => statusOf(query, ms))).toEqual([200, 200, 400]);
});

it("a transaction that never existed is not called rolled back", () => {
  const { cluster, nodes } = startCluster(1, 1);
  expect(JSON.stringify(ask(cluster, nodes[0], "GET", "/records/a/history?at=25.1").body)).toContain(
    "This ledger has no transaction 25.1. Its entry 1 is 2.1.",
  );
});

it("a new primary does not count the whole ledger as missing on a dead node", () => {
  const { cluster, nodes } = startCluster(1);
  for (let count = 0; count < 10; count++) put(cluster, nodes[0], "a");
  const held = nodes[0].replication?.lastSeqno ?? 0;
  nodes[0].kill();
  putAtPrimary(cluster, "a");
  const { vitals, replication } = cluster.primary as SimulatedNode;
  expect(vitals?.behind.get(nodes[0].id)).toBe((replication?.lastSeqno ?? 0) - held);
});
