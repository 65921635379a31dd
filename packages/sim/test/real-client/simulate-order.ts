/** A client that awaits none of its writes, under faults of the nodes and of the network. */
import { ClientError, connect } from "@sealane/client";
import { json, map, utf8Text } from "@sealane/kv";
import { recordsApp } from "@sealane/node/core";
import { fromUtf8, utf8 } from "@sealane/wire";
import { expect } from "vitest";
import { SeededRandom } from "../../src/random.js";
import { Simulation } from "../../src/simulation/simulate.js";
import { ClientNetwork, URLS } from "./client-network.js";
import { VirtualTime } from "./virtual-time.js";

const DURATION_MS = 6_000;
const KEYS = ["a", "b", "c"];

/** For each record, all values that it has had. A value is the number of its call. */
const pasts = map("pasts", { key: utf8Text, value: json((value) => value) });
const app = {
  ...recordsApp,
  routes: recordsApp.routes.map((route) => (route.type === "write" ? { ...route, run: withPasts(route) } : route)),
};

function withPasts({ run }) {
  return (tx, request, circumstances) => {
    const returned = run(tx, request, circumstances);
    const { key } = request.params;
    for (const each of key === undefined ? JSON.parse(fromUtf8(request.body)).records.map(([key]) => key) : [key]) {
      const value = JSON.parse(fromUtf8(tx.get("records", utf8(each))));
      tx.map(pasts).put(each, [...(tx.map(pasts).get(each) ?? []), value]);
    }
    return returned;
  };
}

function judge(committed, calls) {
  for (const key of KEYS) {
    const past = committed.map(pasts).get(key) ?? [];
    expect(past, `the values of ${key}`).toEqual([...new Set(past)].sort((a, b) => a - b));
    for (const [number, { keys, end = "undecided" }] of calls.entries()) {
      if (!keys.includes(key) || end === "undecided" || end === "aborted") continue;
      expect(past.includes(number), `call ${number} of ${key} ended with ${end}`).toBe(end === "ok");
    }
  }
}

export async function simulateOrder(seed) {
  const random = new SeededRandom(seed ^ 0x6f726472);
  const calls = [];
  const simulation = new Simulation({
    seed,
    durationMs: DURATION_MS,
    nodes: 3,
    kinds: ["partition", "kill", "pause", "restart", "power-cut", "loss"],
    intensity: 6,
    subject: { app, judge: (committed) => judge(committed, calls) },
  });
  const { cluster } = simulation;
  const time = new VirtualTime(cluster);
  const startUsers = (stage) => {
    const faults = { probability: 0.15, fromMs: cluster.nowMs, untilMs: cluster.nowMs + DURATION_MS };
    const network = new ClientNetwork({ ...stage, ...faults, cluster, time, random: new SeededRandom(random.u32()) });
    const client = connect({
      ...{ urls: URLS.slice(0, 3), follow: false, fetch: network.fetch, clock: time, random: () => random.float() },
      ...{ gather: seed % 2 === 0, timeoutMs: random.pick([600, 4_000]), attemptTimeoutMs: 300 },
    });
    function write(key, number, call) {
      const way = random.pick(["put", "put", "put", "short", "ended", "batch", "call"]);
      if (way === "short") return client.put(key, number, { timeoutMs: 100 });
      if (way === "call") return client.call("PUT /records/:key", { params: { key }, body: { value: number } });
      if (way === "batch") return client.putMany(Object.assign(call, { keys: KEYS }).keys.map((key) => [key, number]));
      if (way === "put") return client.put(key, number);
      const ending = new AbortController();
      time.after(random.upTo(30), () => ending.abort());
      return client.put(key, number, { signal: ending.signal });
    }
    async function makeCall() {
      const call = { keys: [random.pick(KEYS)] };
      call.end = await write(call.keys[0], calls.push(call) - 1, call).then(
        () => "ok",
        (error) => (error instanceof ClientError ? error.code : expect.fail(error.stack)),
      );
    }
    return [0, 1].map(() => {
      const user = { isIdle: false, isStopping: false, stop: () => Object.assign(user, { isStopping: true }) };
      void (async () => {
        for (await time.sleep(0); !user.isStopping; await time.sleep(random.upTo(100)))
          await Promise.all(Array.from({ length: 1 + random.upTo(5) }, makeCall));
        user.isIdle = true;
      })();
      return user;
    });
  };
  for (const ms of simulation.phases(startUsers)) await time.run(ms);
  return { report: simulation.report(undefined), ends: calls.map(({ end }) => end) };
}
