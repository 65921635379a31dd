/** Callers who never slow down give a service far too much to do. Work takes virtual time. */
import { defineApp, everyone, read } from "@sealane/node/core";
import { fromUtf8, utf8 } from "@sealane/wire";
import { decodeNodeMessage, encodeClientMessage } from "@sealane/wire/session";
import { expect, it } from "vitest";
import type { Answer, Cluster, SimulatedNode, SimulatedRequest } from "../src/cluster.js";
import { startCluster } from "./support.js";

const DEFAULTS = { electionTimeoutMs: 1_500 };
const FLOOD_MS = 6_000;
const TRAVEL_MS = 20;

type Door = (request: SimulatedRequest, answered: (answer: Answer) => void) => void;

const http =
  (cluster: Cluster, node: SimulatedNode): Door =>
  (request, answered) =>
    node.request(request, cluster.nowMs, answered);

/** The calls of one moment travel in one message. */
function session(cluster: Cluster, node: SimulatedNode): Door {
  const open = new Map();
  let [calls, nextId] = [[], 0];
  const handleMessage = (bytes) => {
    for (const reply of decodeNodeMessage(bytes)) open.get(reply.id)(reply);
  };
  const number = node.openSession({ handleMessage, handleEnd: () => expect.unreachable() }, cluster.nowMs);
  const send = () => {
    node.handleSessionMessage(number, encodeClientMessage({ type: "calls", calls }), cluster.nowMs);
    calls = [];
  };
  return (request, answered) => {
    open.set(++nextId, answered);
    if (calls.push({ headers: {}, ...request, id: nextId }) === 1) cluster.at(cluster.nowMs, send);
  };
}

/** Each answer starts the next call. @returns how many calls have ended in each way. */
function flood(cluster: Cluster, doors: readonly Door[], inFlight: number, valueBytes: number) {
  const outcomes: Record<string, number> = {};
  const body = utf8(JSON.stringify({ value: "v".repeat(valueBytes) }));
  const endMs = cluster.nowMs + FLOOD_MS;
  let [open, keys] = [0, 0];
  const call = (door: Door): void => {
    open += 1;
    door({ method: "PUT", path: `/records/${keys++}`, body }, (answer) => {
      const outcome = answer.status === 200 ? "ok" : JSON.parse(fromUtf8(answer.body)).error.code;
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
      open -= 1;
      if (cluster.nowMs < endMs - TRAVEL_MS) cluster.at(cluster.nowMs + TRAVEL_MS, () => call(door));
    });
  };
  for (let index = 0; index < inFlight; index++) call(doors[index % doors.length]);
  cluster.run(FLOOD_MS);
  const okInTime = outcomes.ok ?? 0;
  const isLevel = () => cluster.nodes.every(({ committed }) => committed === cluster.primary?.replication.lastSeqno);
  cluster.until(() => open === 0 && isLevel());
  return { outcomes, okInTime, levelMs: cluster.nowMs - endMs };
}

const SLOW_HANDLER = { writeMs: 20, entryMs: 0.1, kibMs: 0.01 };

let best: number | undefined;

/** The most writes that the slow service makes in the time of a flood, if callers wait for it. */
function bestCount(): number {
  best ??= Math.max(
    ...[4, 16, 32].map((inFlight) => {
      const { cluster, nodes } = startCluster(1, 3, { ...DEFAULTS, costs: SLOW_HANDLER });
      return flood(cluster, [http(cluster, nodes[0])], inFlight, 100).okInTime;
    }),
  );
  return best;
}

it.each([
  ["HTTP", "primary", http],
  ["HTTP", "backups", http],
  ["sessions", "primary", session],
  ["sessions", "backups", session],
])("a flood of slow handlers by %s to the %s is shed, and causes no election", (_, way, door) => {
  const { cluster, nodes } = startCluster(1, 3, { ...DEFAULTS, costs: SLOW_HANDLER });
  const { view } = nodes[0].replication;
  const doors = (way === "primary" ? nodes.slice(0, 1) : nodes.slice(1)).map((node) => door(cluster, node));
  const { outcomes, okInTime, levelMs } = flood(cluster, doors, 500, 100);
  expect(nodes.map(({ replication }) => replication.view)).toEqual([view, view, view]);
  expect(Object.keys(outcomes).sort()).toEqual(["ok", "overloaded"]);
  expect(okInTime).toBeGreaterThan(0.8 * bestCount());
  expect(levelMs).toBeLessThan(2_000);
  // What was refused has not run.
  const page = cluster.ask(nodes[0], { method: "GET", path: "/records?limit=1000" });
  expect(JSON.parse(fromUtf8(page.body)).records).toHaveLength(outcomes.ok);
});

it.each(["primary", "backups"])("long writes to the %s wait before they run, if the network is slow", (way) => {
  const costs = { writeMs: 0.2, entryMs: 0.1, kibMs: 0.001 };
  const { cluster, nodes } = startCluster(1, 3, { ...DEFAULTS, costs, network: { bytesPerMs: 6_000 } });
  const { view } = nodes[0].replication;
  const doors = (way === "primary" ? nodes.slice(0, 1) : nodes.slice(1)).map((node) => http(cluster, node));
  const { outcomes, okInTime } = flood(cluster, doors, 200, 250_000);
  expect(nodes.map(({ replication }) => replication.view)).toEqual([view, view, view]);
  expect(Object.keys(outcomes).sort()).toEqual(["ok", "overloaded"]);
  expect(okInTime).toBeGreaterThan((0.7 * FLOOD_MS * 6_000) / 250_000);
});

it("writes wait before they run, if the backups are slower than the primary", () => {
  const { cluster, nodes } = startCluster(1, 3, { ...DEFAULTS, costs: { writeMs: 1.5, entryMs: 5, kibMs: 0 } });
  const { outcomes } = flood(cluster, [http(cluster, nodes[0])], 1_000, 10);
  expect(Object.keys(outcomes).sort()).toEqual(["ok", "overloaded"]);
});

it("reads that are confirmed together run in several turns", () => {
  let ran = 0;
  const handler = () => {
    ran += 1;
    nodes[0].clock.jump(4);
    return {};
  };
  const app = defineApp({ name: "slow", endpoints: { "GET /slow": read({ allow: everyone, handler }) } });
  let most = 0;
  const handleTurn = () => {
    most = Math.max(most, ran);
    ran = 0;
  };
  const observer = { handleStart() {}, handleOutput() {}, handleEnd() {}, handleTurn };
  const { cluster, nodes } = startCluster(1, 3, { app, observer });
  const statuses = [];
  for (let index = 0; index < 100; index++) {
    nodes[0].request({ method: "GET", path: "/slow" }, cluster.nowMs, ({ status }) => statuses.push(status));
  }
  cluster.until(() => statuses.length === 100);
  expect([new Set(statuses), most]).toEqual([new Set([200]), 4]);
});

it("a node that has too much to do still says how it is, without delay", () => {
  const { cluster, nodes } = startCluster(1, 3, { ...DEFAULTS, costs: SLOW_HANDLER });
  const put = { method: "PUT", body: utf8('{"value":1}') };
  for (let key = 0; key < 500; key++) nodes[0].request({ ...put, path: `/records/${key}` }, cluster.nowMs, () => {});
  const askedMs = cluster.nowMs;
  expect(cluster.ask(nodes[0], { method: "GET", path: "/node/state" }).status).toBe(200);
  expect(cluster.nowMs - askedMs).toBeLessThan(10 * SLOW_HANDLER.writeMs);
});
