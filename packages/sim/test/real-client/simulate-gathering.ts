/** Clients that gather their calls, under faults of the nodes and of the network. */
import { ClientError, connect } from "@sealane/client";
import { integer, map, u64, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, detailed, RequestError, role, write } from "@sealane/node/app";
import { expect } from "vitest";
import { SeededRandom } from "../../src/random.js";
import { Simulation } from "../../src/simulation/simulate.js";
import { ClientNetwork, URLS } from "./client-network.js";
import { VirtualTime } from "./virtual-time.js";

const DURATION_MS = 6_000;
const USERS = { ada: { apiKey: "a", roles: ["clerk"] }, eve: { apiKey: "e", roles: [] } };
const KINDS = ["own", "own", "own", "own", "hot", "refused", "failing", "claimed"];

/** How often each call has run. Its index shows whether a call that was undone has left a trace. */
const runs = map("runs", { key: integer, value: u64, indexes: { count: { key: integer, of: (count) => count } } });
const counters = map("counters", { key: utf8Text, value: u64 });
const app = defineApp({
  name: "gathering",
  authenticate: [apiKey()],
  indexedMaps: [runs],
  endpoints: {
    "POST /:kind/:id": write({
      allow: role("clerk"),
      handler(tx, { params: { kind, id } }) {
        tx.map(runs).put(Number(id), (tx.map(runs).get(Number(id)) ?? 0) + 1);
        if (kind === "refused") throw new RequestError("conflict", `No ${id}.`);
        if (kind === "failing") throw new RequestError("malformed", "Bad.");
        const newest = [...tx.map(runs).entriesBy("count", { prefix: [1], reverse: true, limit: 3 })];
        if (newest.length < Math.min(3, tx.map(runs).size)) throw new Error("the index has a trace of another call");
        if (kind === "claimed") return detailed({ id }, { claimsDigest: new Uint8Array(32).fill(1) });
        if (kind === "own") return { id };
        const turn = (tx.map(counters).get("hot") ?? 0) + 1;
        tx.map(counters).put("hot", turn);
        return { id, turn };
      },
    }),
  },
});

function judge(committed, calls) {
  for (const [id, { name, kind, answer, error }] of calls.entries()) {
    const count = committed.map(runs).get(id) ?? 0;
    const what = `call ${id} (${kind} of ${name}) ran ${count} times, and ended with ${error?.code ?? JSON.stringify(answer)}`;
    const maySucceed = name === "ada" && kind !== "refused" && kind !== "failing";
    if (answer !== undefined) expect([count, answer.id, maySucceed], what).toEqual([1, `${id}`, true]);
    else expect(count, what).toBeLessThanOrEqual(maySucceed && (error?.code ?? "undecided") === "undecided" ? 1 : 0);
    if (error?.code === "conflict" && kind === "refused") expect(error.message, what).toBe(`No ${id}.`);
    if (["conflict", "malformed", "forbidden"].includes(error?.code)) expect(maySucceed, what).toBe(false);
  }
  // Two changes of one key never share an entry.
  const hot = calls.flatMap(({ kind, answer }) => (kind === "hot" && answer ? answer : []));
  expect(new Set(hot.map(({ txId }) => txId)).size).toBe(hot.length);
  expect(new Set(hot.map(({ turn }) => turn)).size).toBe(hot.length);
  const claimed = calls.flatMap(({ kind, answer }) => (kind === "claimed" && answer ? answer.txId : []));
  expect(calls.filter(({ answer }) => claimed.includes(answer?.txId)).length).toBe(claimed.length);
}

export async function simulateGathering(seed) {
  const random = new SeededRandom(seed ^ 0x67617468);
  const calls = [];
  const simulation = new Simulation({
    seed,
    durationMs: DURATION_MS,
    nodes: 3,
    kinds: ["partition", "kill", "pause", "restart", "power-cut", "loss"],
    intensity: 10,
    subject: { app, users: USERS, judge: (committed) => judge(committed, calls) },
  });
  const { cluster } = simulation;
  const time = new VirtualTime(cluster);
  const startUsers = (stage) => {
    const faults = { probability: 0.15, fromMs: cluster.nowMs, untilMs: cluster.nowMs + DURATION_MS };
    const network = new ClientNetwork({ ...stage, ...faults, cluster, time, random: new SeededRandom(random.u32()) });
    // One client serves both users, as a web server would.
    let current = "ada";
    const client = connect({
      ...{ urls: URLS.slice(0, 3), follow: false, fetch: network.fetch, clock: time, random: () => random.float() },
      // With little time, whole groups end in doubt.
      ...{ gather: true, timeoutMs: seed % 2 === 0 ? 1_000 : 8_000, attemptTimeoutMs: 700 },
      headers: () => ({ "x-api-key": USERS[current].apiKey }),
    });
    async function makeCall() {
      const call = { name: random.chance(0.9) ? "ada" : "eve", kind: random.pick(KINDS) };
      current = call.name;
      const asked = client.call("POST /:kind/:id", { params: { kind: call.kind, id: calls.push(call) - 1 } });
      current = "eve";
      await asked.then(
        (answer) => Object.assign(call, { answer }),
        (error) => Object.assign(call, { error: error instanceof ClientError ? error : expect.fail(error.stack) }),
      );
    }
    return [0, 1, 2].map(() => {
      const user = { isIdle: false, isStopping: false, stop: () => Object.assign(user, { isStopping: true }) };
      void (async () => {
        for (await time.sleep(0); !user.isStopping; await time.sleep(random.upTo(200)))
          await Promise.all(Array.from({ length: 1 + random.upTo(12) }, makeCall));
        user.isIdle = true;
      })();
      return user;
    });
  };
  for (const ms of simulation.phases(startUsers)) await time.run(ms);
  return { report: simulation.report(undefined), answers: calls.flatMap(({ answer }) => answer ?? []) };
}
