import { connect } from "@sealane/client";
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import type { Answer } from "../../src/cluster/simulated-node.js";
import { ask, put, readFrom, startCluster } from "../support.js";

/** One node that has started from a snapshot, and clients whose answers a test can drop. */
function service({ namesCommit = true } = {}) {
  const { cluster, nodes } = startCluster(1, 1, { snapshotEvery: 10 });
  const [node] = nodes;
  const forgetIds = () => {
    for (let value = 1; value <= 20; value++) put(cluster, node, "a", value);
    cluster.run(500);
    node.kill();
    node.restart(cluster.nowMs);
    cluster.run(3_000);
  };
  forgetIds();
  let onWritten: (() => void) | undefined;
  const fetch = async (url, { method, headers, body = "" }) => {
    const request = { method, path: url.slice("https://node.sim".length), headers, body: utf8(body) };
    let answer: Answer | undefined;
    node.request(request, cluster.nowMs, (given) => {
      answer = given;
    });
    while (answer === undefined) cluster.run(10);
    const { status, headers: told = {}, body: bytes } = answer;
    if (method !== "GET" && status === 200 && onWritten !== undefined) {
      onWritten();
      onWritten = undefined;
      throw new TypeError("the answer was lost");
    }
    return { status, headers: namesCommit ? Object.entries(told) : [], arrayBuffer: async () => bytes.slice().buffer };
  };
  // A request needs no turn of the event loop. So a timer that outlasts a turn is a pause.
  const clock = {
    nowMs: () => cluster.nowMs,
    after(ms, callback) {
      const turn = setImmediate(() => {
        cluster.run(Math.ceil(ms));
        callback();
      });
      return () => clearImmediate(turn);
    },
  };
  const client = connect({ urls: ["https://node.sim"], fetch, clock, random: () => 0.5, timeoutMs: 6_000 });
  return {
    client,
    forgetIds,
    value: () => readFrom(cluster, node, "a"),
    write: (headers) => ask(cluster, node, "PUT", "/records/a", { value: "mine" }, headers),
    loseAnswer(meanwhile = () => {}) {
      onWritten = meanwhile;
    },
    end: (call) =>
      call.then(
        () => "ok",
        ({ code }) => code,
      ),
  };
}

const WRITES = {
  put: (client) => client.put("a", "mine"),
  "async put": (client) => client.put("a", "mine", { commit: "async" }),
  remove: (client) => client.remove("a"),
  putMany: (client) => client.putMany([["a", "mine"]]),
};

test.each(Object.entries(WRITES))("a first %s in doubt is undecided once its id is forgotten", async (_, write) => {
  const { client, loseAnswer, forgetIds, end, value } = service();
  loseAnswer(forgetIds);
  expect([await end(write(client)), value()]).toEqual(["undecided", 20]);
});

test("a first call gets its remembered answer although its id is forgotten", async () => {
  const { client, loseAnswer, forgetIds, end, value } = service();
  loseAnswer(forgetIds);
  const call = client.call("PUT /records/a", { body: { value: "mine" } });
  expect([await end(call), value()]).toEqual(["ok", 20]);
});

test("a first write is also safe if the node does not name its last commit", async () => {
  const { client, loseAnswer, forgetIds, end, value } = service({ namesCommit: false });
  loseAnswer(forgetIds);
  expect([await end(WRITES.put(client)), value()]).toEqual(["undecided", 20]);
});

test("a first write whose answer is lost succeeds at a node that has forgotten only older ids", async () => {
  const { client, loseAnswer, end, value } = service();
  loseAnswer();
  expect([await end(WRITES.put(client)), value()]).toEqual(["ok", "mine"]);
});

test("a node runs no write whose seqno says too little, or lies beyond its ledger", () => {
  const { write, value } = service();
  const codeOf = (headers) => write(headers).body?.error?.code;
  expect(codeOf({ "write-id": "a", "write-after": "0" })).toBe("undecided");
  expect(codeOf({ "write-id": "b", "write-after": "9000" })).toBe("undecided");
  expect(codeOf({ "write-id": "2:c", "write-since": "9000" })).toBe("not-held");
  expect(value()).toBe(20);
  // A client of 0.3.0 would never take the lower seqno.
  expect(write({ "write-id": "d", "write-since": "9000" }).status).toBe(200);
});
