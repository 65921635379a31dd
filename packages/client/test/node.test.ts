/** Connections in Node: real TLS, real WebSockets, and `fetch` where they are refused. */
import { type ClientMessage, SESSION_PATH } from "@sealane/wire/session";
import { expect, onTestFinished, test } from "vitest";
import { systemClock } from "../src/clock.js";
import { type Client, type ConnectOptions, connect } from "../src/index.js";
import { answering, fakeNode, serviceCertificate } from "./session-server.js";

const RECORD = { key: "k", value: 1, txId: "2.3" };
const OPENING = `GET ${SESSION_PATH}`;
const record = answering(() => RECORD);

function connected(nodes: readonly { readonly url: string }[], options: Partial<ConnectOptions> = {}): Client {
  const client = connect({ urls: nodes.map(({ url }) => url), serviceCertificate, follow: false, ...options });
  onTestFinished(() => client.close());
  return client;
}

test("calls of one turn travel in one message over one connection", async () => {
  const messages: ClientMessage[] = [];
  const node = await fakeNode({
    session: (message, socket) => {
      messages.push(message);
      record(message, socket);
    },
  });
  const client = connected([node]);
  const all = (count: number) => Promise.all(Array.from({ length: count }, () => client.get("k")));
  await all(3);
  await all(100);
  expect(messages.map((message) => message.type === "calls" && message.calls.length)).toEqual([3, 100]);
  expect(node.connections).toBe(1);
});

test("without WebSockets, calls go through fetch", async () => {
  const node = await fakeNode({ plain: ({ path }) => (path === SESSION_PATH ? {} : RECORD) });
  const client = connected([node]);
  expect(await client.get("k")).toEqual(RECORD);
  expect(await client.get("k")).toEqual(RECORD);
  // It may have tried again to open a session.
  const records = node.requests.filter((request) => request !== OPENING);
  expect([node.requests[0], ...records]).toEqual([OPENING, "GET /records/k", "GET /records/k"]);
});

test("the client repeats a request to a node that has no endorsed certificate yet", async () => {
  const restarting = await fakeNode({ shows: ["own", "own", "endorsed"], session: record });
  expect(await connected([restarting]).get("k")).toMatchObject({ value: 1 });
  expect([restarting.connections, restarting.requests]).toEqual([3, ["GET /records/k"]]);
});

test("the client sends nothing to a joining node and uses the next one", async () => {
  const joining = await fakeNode({ shows: ["own"], session: record });
  const member = await fakeNode({ session: record });
  expect(await connected([joining, member]).get("k")).toEqual(RECORD);
  expect([joining.requests, member.requests]).toEqual([[], ["GET /records/k"]]);
});

test("a call fails as untrusted after its timeout, or when all nodes belong to another service", async () => {
  const joining = await fakeNode({ shows: ["own"], session: record });
  // The time is over as soon as the client has tried twice.
  const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + (joining.connections > 1 ? 1e9 : 0) };
  const late = connected([joining], { clock }).get("k");
  await expect(late).rejects.toMatchObject({ code: "untrusted", retryable: true });
  expect(joining.connections).toBeGreaterThan(1);

  const others = [
    await fakeNode({ shows: ["foreign"], session: record }),
    await fakeNode({ shows: ["foreign"], session: record }),
  ];
  const call = connected(others).get("k");
  await expect(call).rejects.toMatchObject({ code: "untrusted", retryable: false });
  expect(others.map(({ connections, requests }) => [connections, requests])).toEqual([
    [1, []],
    [1, []],
  ]);
});

test("localhost is the same machine as 127.0.0.1", async () => {
  const { url } = await fakeNode({ session: record });
  const client = connected([{ url: url.replace("127.0.0.1", "localhost") }]);
  expect(await client.get("k")).toEqual(RECORD);
});

test("the client leaves a node that answers no ping", async () => {
  // After the first message this node reads nothing, like a process that is suspended.
  const silent = await fakeNode({ session: (_, socket) => socket.pause() });
  const client = connected([silent, await fakeNode({ session: record })]);
  // A session without pings would end after ten seconds.
  expect(await client.get("k", { timeoutMs: 9_000 })).toEqual(RECORD);
});
