/**
 * A node lacks more than the primary has in memory, and catches up while writes continue. The run
 * judges how many bytes the node is sent, and how long that takes.
 */
import { utf8 } from "@sealane/wire";
import { expect } from "vitest";
import { observeAll } from "../src/cluster/node-observer.js";
import { WasteCheck } from "../src/simulation/waste-check.js";
import { putAtPrimary, readFrom, startCluster } from "./support.js";

const MIB = 1024 * 1024;

/** Each way makes a node lack what `write` writes, and returns it when it begins to catch up. */
const WAYS = {
  "a backup that was down"({ cluster, nodes: [, , late] }, write) {
    late.kill();
    write();
    return () => late.restart(cluster.nowMs) && late;
  },
  "a backup that was cut off"({ cluster, nodes: [, , late] }, write) {
    cluster.inject({ kind: "partition", side: [2], forMs: 1e9 });
    write();
    return () => cluster.healAll() ?? late;
  },
  "a joiner"({ cluster, nodes: [primary] }, write) {
    write();
    return () => cluster.join(primary);
  },
  "a spare"({ cluster, nodes: [primary] }, write) {
    const spare = cluster.join(primary, "trust-spare");
    spare.kill();
    write();
    return () => spare.restart(cluster.nowMs) && spare;
  },
  "the only backup of a new primary"({ cluster, nodes: [primary, second, late] }, write) {
    late.kill();
    write();
    primary.kill();
    second.kill();
    second.restart(cluster.nowMs);
    return () => late.restart(cluster.nowMs) && late;
  },
  "a backup that has missed the change of all other nodes"({ cluster, nodes: [first, second, late] }, write) {
    late.kill();
    const [third] = [cluster.join(first), cluster.join(first)];
    write();
    cluster.remove(second, first);
    cluster.remove(first, third);
    for (const node of [first, second]) node.kill();
    putAtPrimary(cluster, "changed");
    return () => late.restart(cluster.nowMs) && late;
  },
};

export const WAY_NAMES = Object.keys(WAYS);

/** Counts the bytes of the messages with entries that each node is sent. */
function counter() {
  const sent = new Map();
  const nothing = () => {};
  function handleOutput(_, { type, event }) {
    if (type !== "event" || event.type !== "header" || event.direction !== "sent" || event.entries === 0) return;
    sent.set(event.peer, (sent.get(event.peer) ?? 0) + event.bytes);
  }
  return { sent, observer: { handleStart: nothing, handleTurn: nothing, handleEnd: nothing, handleOutput } };
}

/**
 * @param options.load - The part of the line that new writes take.
 * @param options.mishaps - How often the connections are reset while the node catches up.
 */
export function catchUp(way, options = {}) {
  const { seed = 1, missedMiB = 14, valueBytes = 100_000, bytesPerMs = 10_000, delayMs = 40 } = options;
  const { load = 0.2, mishaps = 0, snapshotEvery } = options;
  const { sent, observer } = counter();
  const world = startCluster(seed, 3, { snapshotEvery, observer: observeAll([observer, new WasteCheck()]) });
  const { cluster } = world;
  let [written, committed] = [0, 0];
  const put = () => {
    const body = utf8(`{"value":"${`${written}`.padEnd(valueBytes, "x")}"}`);
    const request = { method: "PUT", path: `/records/key${written++ % 3}`, body };
    cluster.primary?.request(request, cluster.nowMs, ({ status }) => (committed += Number(status === 200)));
  };
  const comeBack = WAYS[way](world, () => {
    while (committed * valueBytes < missedMiB * MIB) {
      for (let bytes = 0; bytes < MIB / 4; bytes += valueBytes) put();
      cluster.run(5);
    }
    cluster.run(200);
  });

  const line = [
    { kind: "bandwidth", bytesPerMs, forMs: 1e9 },
    { kind: "delay", minMs: delayMs, maxMs: delayMs, forMs: 1e9 },
  ];
  const narrow = () => line.map((fault) => cluster.inject(fault));
  const beganMs = cluster.nowMs;
  const missedBytes = missedMiB * MIB;
  const bestMs = missedBytes / (bytesPerMs * (1 - load));
  let isLoaded = load > 0;
  const everyMs = valueBytes / (load * bytesPerMs);
  const keepWriting = () => {
    if (!isLoaded) return;
    put();
    cluster.at(cluster.nowMs + everyMs, keepWriting);
  };
  cluster.at(beganMs, keepWriting);
  cluster.at(beganMs, narrow);
  for (let count = 1; count <= mishaps; count++) {
    const reset = () => cluster.inject({ kind: "connection-reset", probability: 1, forMs: 50 });
    cluster.at(beganMs + (count * bestMs) / (mishaps + 1), reset);
  }
  sent.clear();
  const late = comeBack();
  const hadSeqno = way === "a joiner" ? 0 : late.replication.lastSeqno;

  // An election, a key exchange and a probe come first. Each mishap costs them and a window.
  const startMs = 2 * cluster.electionTimeoutMs + 30 * delayMs;
  const allowedMs = 1.2 * bestMs + (1 + mishaps) * startMs + (mishaps * 8 * MIB) / (bytesPerMs * (1 - load));
  const isLevel = () => cluster.primary !== undefined && late.replication.lastSeqno >= cluster.primary.committed;
  cluster.until(isLevel, Math.max(0, beganMs + allowedMs - cluster.nowMs));
  const levelMs = cluster.nowMs - beganMs;
  const sentUntilLevel = sent.get(late.id) ?? 0;

  isLoaded = false;
  putAtPrimary(cluster, "last");
  cluster.until(() => late.committed === cluster.primary.committed && late.disk.ledger.firstSeqno === 1, 600_000);
  expect(readFrom(cluster, late, "last")).toBe(1);
  const { entries } = late.disk.ledger;
  const lacked = entries.slice(hadSeqno).reduce((sum, { length }) => sum + length, 0);
  expect(lacked).toBeGreaterThan(missedBytes);
  expect(sent.get(late.id)).toBeLessThan(1.05 * lacked + mishaps * 8.5 * MIB);
  return { late, cluster, levelMs, bestMs, sentUntilLevel, lacked };
}
