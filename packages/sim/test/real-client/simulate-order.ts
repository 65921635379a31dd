/** A client that awaits none of its writes, under faults of the nodes and of the network. */
import { ClientError } from "@sealane/client";
import { json, map, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, role, write } from "@sealane/node/app";
import { recordsApp } from "@sealane/node/core";
import { fromUtf8, utf8 } from "@sealane/wire";
import { expect } from "vitest";
import { SeededRandom } from "../../src/random.js";
import { simulateBursts } from "./simulate-bursts.js";

const RECORDS = ["a", "b"];
/** An endpoint of the application writes it, for a user whom each call proves by itself. */
const NOTE = "note";
const KEYS = [...RECORDS, NOTE];
const USERS = { ada: { apiKey: "a", roles: ["clerk"] } };

/** For each record, all values that it has had. A value is the number of its call. */
const pasts = map("pasts", { key: utf8Text, value: json((value) => value) });
const notes = defineApp({
  name: "notes",
  authenticate: [apiKey()],
  endpoints: {
    "PUT /note": write({ allow: role("clerk"), handler: (tx, { query }) => addPast(tx, NOTE, Number(query.value)) }),
  },
});
const records = recordsApp.routes.map((route) =>
  route.type === "write" ? { ...route, run: withPasts(route) } : route,
);
const app = { ...notes, routes: [...notes.routes, ...records] };

function withPasts({ run }) {
  return (tx, request, circumstances) => {
    const returned = run(tx, request, circumstances);
    const { key } = request.params;
    for (const each of key === undefined ? JSON.parse(fromUtf8(request.body)).records.map(([key]) => key) : [key])
      addPast(tx, each, JSON.parse(fromUtf8(tx.get("records", utf8(each)))));
    return returned;
  };
}

function addPast(tx, key, value) {
  tx.map(pasts).put(key, [...(tx.map(pasts).get(key) ?? []), value]);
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

/** A call may end early, by its time limit or by its signal. */
export function drawEnd(random, time) {
  const way = random.pick(["plain", "plain", "plain", "short", "ended"]);
  if (way !== "ended") return way === "short" ? { timeoutMs: 100 } : {};
  const ending = new AbortController();
  time.after(random.upTo(30), () => ending.abort());
  return { signal: ending.signal };
}

export async function simulateOrder(seed) {
  const random = new SeededRandom(seed ^ 0x6f726472);
  const calls = [];

  function send(client, keys, value, end) {
    const [key] = keys;
    if (key === NOTE) return client.call("PUT /note", { query: { value }, headers: { "x-api-key": "a" }, ...end });
    const pairs = keys.map((each) => [each, value]);
    if (keys.length > 1) return client.putMany(pairs, end);
    if (random.chance(0.8)) return client.put(key, value, end);
    return client.call("PUT /records/:key", { params: { key }, body: { value }, ...end });
  }

  const callsWith = (client, time) => async () => {
    const call = { keys: random.chance(0.1) ? RECORDS : [random.pick(KEYS)] };
    call.end = await send(client, call.keys, calls.push(call) - 1, drawEnd(random, time)).then(
      () => "ok",
      (error) => (error instanceof ClientError ? error.code : expect.fail(error.stack)),
    );
  };
  const report = await simulateBursts({
    ...{ seed, random, intensity: 6, users: 2, callsMax: 5, pauseMsMax: 100, callsWith },
    subject: { app, users: USERS, judge: (committed) => judge(committed, calls) },
    client: { gather: seed % 2 === 0, timeoutMs: random.pick([600, 4_000]), attemptTimeoutMs: 300 },
  });
  return { report, ends: calls.map(({ end }) => end) };
}
