/** Clients that gather their calls, under faults of the nodes and of the network. */
import { ClientError } from "@sealane/client";
import { integer, map, u64, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, detailed, RequestError, role, write } from "@sealane/node/app";
import { expect } from "vitest";
import { SeededRandom } from "../../src/random.js";
import { simulateBursts } from "./simulate-bursts.js";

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
  // One client serves both users, as a web server would.
  let current = "ada";
  const callsWith = (client) => async () => {
    const call = { name: random.chance(0.9) ? "ada" : "eve", kind: random.pick(KINDS) };
    current = call.name;
    const asked = client.call("POST /:kind/:id", { params: { kind: call.kind, id: calls.push(call) - 1 } });
    current = "eve";
    await asked.then(
      (answer) => Object.assign(call, { answer }),
      (error) => Object.assign(call, { error: error instanceof ClientError ? error : expect.fail(error.stack) }),
    );
  };
  const report = await simulateBursts({
    ...{ seed, random, intensity: 10, users: 3, callsMax: 12, pauseMsMax: 200, callsWith },
    subject: { app, users: USERS, judge: (committed) => judge(committed, calls) },
    client: {
      // With little time, whole groups end in doubt.
      ...{ gather: true, timeoutMs: seed % 2 === 0 ? 1_000 : 8_000, attemptTimeoutMs: 700 },
      headers: () => ({ "x-api-key": USERS[current].apiKey }),
    },
  });
  return { report, answers: calls.flatMap(({ answer }) => answer ?? []) };
}
