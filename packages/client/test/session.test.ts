/** Sessions over a network in memory, where time passes only when nothing else happens. */
import { utf8 } from "@sealane/wire";
import {
  type Call,
  type ClientMessage,
  decodeClientMessage,
  encodeNodeMessage,
  SESSION_CALLS_MAX,
  SESSION_MESSAGE_BYTES_MAX,
  WATCH_REPLIES_MAX,
} from "@sealane/wire/session";
import { describe, expect, test } from "vitest";
import type { Platform, SocketHandlers } from "../src/carriers/platform.js";
import { ServiceClient } from "../src/client.js";
import type { Client, RecordChange } from "../src/index.js";
import { ManualClock } from "./scripted.js";

const A = "https://a.example:8001";
const B = "https://b.example:8001";

interface Connection {
  readonly origin: string;
  readonly calls: Call[];
  readonly messages: ClientMessage[];
  isClosed: boolean;
  /** Answers calls with JSON. */
  reply(calls: readonly Pick<Call, "id">[], json?: unknown): void;
  send(message: Uint8Array): void;
  /** Pushes a page of a history with one change. */
  push(call: Pick<Call, "id">, from: number, at: number, more?: boolean): void;
  /** Breaks the connection. */
  lose(): void;
}

/** What a node does with each message. */
type Behaviour = (connection: Connection, calls: readonly Call[]) => void;

const answers: Behaviour = (connection, calls) => connection.reply(calls);

class Network {
  readonly clock = new ManualClock();
  readonly connections: Connection[] = [];
  readonly client: Client;
  behaviour: Behaviour;

  constructor(behaviour: Behaviour) {
    this.behaviour = behaviour;
    const platform: Platform = {
      openSocket: (url, handlers) => this.#open(url, handlers),
      fetch: () => Promise.reject(new Error("no node refuses a session")),
      afterTurn: queueMicrotask,
      distrust: () => undefined,
      close() {},
    };
    const options = { urls: [A, B], clock: this.clock, random: () => 0.5, follow: false };
    this.client = new ServiceClient(options, platform);
  }

  run<T>(work: Promise<T>): Promise<T> {
    return this.clock.run(work);
  }

  #open(url: string, handlers: SocketHandlers): ReturnType<Platform["openSocket"]> {
    const connection: Connection = {
      origin: new URL(url).origin.replace("wss:", "https:"),
      calls: [],
      messages: [],
      isClosed: false,
      reply: (calls, json = { key: "k", value: 1, txId: "2.3" }) => {
        const body = utf8(JSON.stringify(json));
        const replies = calls.map(({ id }) => ({ id, more: false, status: 200, headers: {}, body }));
        handlers.received(encodeNodeMessage(replies));
      },
      send: (message) => handlers.received(message),
      push: ({ id }, from, at, more = true) => {
        const body = utf8(JSON.stringify({ changes: [{ txId: `2.${at}`, value: at }], from, to: at, next: at + 1 }));
        handlers.received(encodeNodeMessage([{ id, more, status: 200, headers: {}, body }]));
      },
      lose: () => handlers.closed({ isRefusal: false }),
    };
    this.connections.push(connection);
    queueMicrotask(() => handlers.opened("2.2"));
    return {
      send: (bytes) => {
        expect(bytes.length).toBeLessThanOrEqual(SESSION_MESSAGE_BYTES_MAX);
        const message = decodeClientMessage(bytes);
        connection.messages.push(message);
        if (message.type !== "calls") return;
        connection.calls.push(...message.calls);
        queueMicrotask(() => this.behaviour(connection, message.calls));
      },
      close: () => {
        connection.isClosed = true;
      },
    };
  }
}

test("a lost connection repeats the calls without a reply at the next node, and no others", async () => {
  const network = new Network((connection, calls) => {
    if (connection.origin === B) return answers(connection, calls);
    connection.reply(calls.slice(0, 2));
    connection.lose();
  });
  const keys = ["a", "b", "c", "d"];
  await network.run(Promise.all(keys.map((key) => network.client.get(key))));
  const paths = network.connections.map(({ origin, calls }) => [origin, calls.map(({ path }) => path)]);
  expect(paths).toEqual([
    [A, keys.map((key) => `/records/${key}`)],
    [B, ["/records/c", "/records/d"]],
  ]);
});

test("a repeated POST has the same idempotency key, and another POST has another one", async () => {
  const network = new Network((connection, calls) =>
    connection.origin === A ? connection.lose() : answers(connection, calls),
  );
  const post = () => network.run(network.client.call("POST /transfers", { body: {} }));
  await post();
  await post();
  await network.run(network.client.call("POST /transfers", { headers: { "idempotency-key": "7" } }));
  const sent = network.connections.flatMap(({ calls }) => calls).map(({ headers }) => headers["idempotency-key"]);
  expect(sent).toEqual([expect.any(String), sent[0], expect.any(String), "7"]);
  expect(sent[2]).not.toBe(sent[0]);
});

test("all attempts of a write have the same id, and say when an earlier one may have been executed", async () => {
  const written = { txId: "2.7", status: "committed", created: true };
  const network = new Network((connection, calls) => connection.reply(calls, written));
  const put = () => network.run(network.client.put("a", 1));
  await put();
  network.behaviour = (connection, calls) =>
    connection.origin === A ? connection.lose() : connection.reply(calls, written);
  await put();
  network.connections.at(-1)?.lose(); // while no write is under way
  await put();
  const [first, second, third, fourth] = network.connections
    .flatMap(({ calls }) => calls)
    .map(({ headers }) => headers);
  expect(first).toEqual({ "write-id": expect.any(String), "write-since": "2" });
  const id = second["write-id"];
  expect(second).toEqual({ "write-id": id, "write-since": "7" });
  expect(third).toEqual({ "write-id": id, "write-after": "7", "idempotency-key": id });
  expect(Object.keys(fourth ?? {})).toEqual(["write-id", "write-since"]);
  expect(new Set([first, second, fourth].map((headers) => headers?.["write-id"])).size).toBe(3);
});

test("a node gets no more calls than it allows, and those that were given up count", async () => {
  const network = new Network(() => {});
  const { client } = network;
  const caller = new AbortController();
  const some = Array.from({ length: 10 }, () => client.get("a", { signal: caller.signal }));
  const ended = Promise.allSettled(some);
  const many = Promise.all(Array.from({ length: SESSION_CALLS_MAX }, () => client.get("b")));
  await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  caller.abort();
  for (const { status } of await ended) expect(status).toBe("rejected");
  await new Promise((resolve) => setImmediate(resolve));
  const [connection] = network.connections;
  expect(connection?.calls).toHaveLength(SESSION_CALLS_MAX);

  network.behaviour = answers;
  connection?.reply(connection.calls);
  await network.run(many);
  expect(connection?.calls).toHaveLength(SESSION_CALLS_MAX + 10);
});

test("long calls travel in several messages", async () => {
  const network = new Network((connection, calls) =>
    connection.reply(calls, { txId: "2.3", status: "committed", created: true }),
  );
  const value = "x".repeat(1_000_000);
  await network.run(Promise.all(Array.from({ length: 12 }, (_, index) => network.client.put(`k${index}`, value))));
  const headers = { authorization: "x".repeat(10_000) };
  await network.run(Promise.all(Array.from({ length: 500 }, () => network.client.call("GET /a", { headers }))));
  expect(network.connections).toHaveLength(1);

  const tooLong = network.run(network.client.put("k", "x".repeat(SESSION_MESSAGE_BYTES_MAX)));
  await expect(tooLong).rejects.toMatchObject({ code: "too-large", retryable: false });
});

test("calls move to another node when one says nothing", async () => {
  const network = new Network((connection, calls) => {
    if (connection.origin === B) answers(connection, calls);
  });
  await network.run(network.client.get("a", { timeoutMs: 20_000 }));
  expect(network.connections.map(({ origin, isClosed }) => [origin, isClosed])).toEqual([
    [A, true],
    [B, false],
  ]);
});

test("a session ends when the client has no calls, and the next call opens another one", async () => {
  const network = new Network(answers);
  await network.run(network.client.get("a"));
  const later = new Promise<void>((resolve) => void network.clock.after(20_000, resolve));
  await network.run(later);
  expect(network.connections.map(({ isClosed }) => isClosed)).toEqual([true]);
  await network.run(network.client.get("a"));
  expect(network.connections.map(({ isClosed }) => isClosed)).toEqual([true, false]);
});

test.each<[string, Behaviour]>([
  ["an invalid message", (connection) => connection.send(Uint8Array.of(9))],
  ["a reply to no call", (connection) => connection.reply([{ id: 99 }])],
])("%s ends the session", async (_, behaviour) => {
  const network = new Network((connection, calls) => {
    if (connection.origin === B) answers(connection, calls);
    else behaviour(connection, calls);
  });
  await network.run(network.client.get("a"));
  expect([network.connections[0]?.isClosed, network.clock.nowMs()]).toEqual([true, 0]);
});

test("a client refuses calls when too many are under way", async () => {
  const network = new Network(() => {});
  const value = "x".repeat(1024 * 1024 - 64);
  const calls = Array.from({ length: 65 }, () => network.client.put("k", value));
  await expect(calls.at(-1)).rejects.toMatchObject({ code: "overloaded", retryable: true });
  network.client.close();
  for (const { status } of await Promise.allSettled(calls)) expect(status).toBe("rejected");
});

describe("a watch", () => {
  /** Watches a record whose node answers with the change at seqno 1. */
  async function watching(): Promise<{
    readonly network: Network;
    readonly changes: AsyncGenerator<RecordChange, void, undefined>;
    readonly connection: Connection;
    readonly call: Call;
    readonly next: () => Promise<string | undefined>;
  }> {
    const network = new Network((connection, [call]) => call && connection.push(call, Number(call.path.slice(-1)), 3));
    const changes = network.client.history("k", { watch: true });
    const next = async () => (await network.run(changes.next())).value?.txId;
    expect(await next()).toBe("2.3");
    const [connection] = network.connections;
    const [call] = connection?.calls ?? [];
    if (connection === undefined || call === undefined) throw new Error("it has asked");
    return { network, changes, connection, call, next };
  }

  test("takes what the node pushes, and confirms it", async () => {
    const { connection, call, next, changes, network } = await watching();
    for (let at = 4; at < 4 + WATCH_REPLIES_MAX; at += 1) connection.push(call, at, at);
    for (let at = 4; at < 4 + WATCH_REPLIES_MAX; at += 1) expect(await next()).toBe(`2.${at}`);
    const later = changes.next();
    setImmediate(() => connection.push(call, 8, 8));
    expect((await later).value).toMatchObject({ txId: "2.8" });
    await changes.return();
    network.behaviour = answers;
    await network.run(network.client.get("k").catch(() => {}));
    expect(connection.calls).toHaveLength(2);
    const count = (type: string) =>
      connection.messages.flatMap((message) => (message.type === type && "ids" in message ? message.ids : []));
    expect(count("taken")).toEqual(Array(WATCH_REPLIES_MAX + 1).fill(call.id));
    expect(count("cancel")).toEqual([call.id]);
  });

  test("that a plain call has asked for ends after its first reply", async () => {
    const network = new Network((connection, [call]) => call && connection.push(call, 1, 3));
    await network.run(network.client.call("GET /changes", { query: { watch: "true" } }));
    network.behaviour = answers;
    await network.run(network.client.call("GET /health"));
    const [connection] = network.connections;
    expect(connection?.messages).toContainEqual({ type: "cancel", ids: [connection?.calls[0]?.id] });
  });

  test("continues at another node where it was, when the connection breaks or nothing comes", async () => {
    const { connection, network, next } = await watching();
    connection.lose();
    network.behaviour = (other, [call]) => call && other.push(call, 4, 5);
    expect(await next()).toBe("2.5");
    network.behaviour = (other, [call]) => call && other.push(call, 6, 7);
    expect(await next()).toBe("2.7");
    const paths = network.connections.flatMap(({ calls }) => calls.map(({ path }) => path));
    expect(paths).toEqual([1, 4, 6].map((from) => `/records/k/history?watch=true&from=${from}`));
  });

  test("ends the session when the node sends more than it may", async () => {
    const { connection, call } = await watching();
    for (let at = 4; at <= 4 + WATCH_REPLIES_MAX; at += 1) connection.push(call, at, at);
    expect(connection.isClosed).toBe(true);
  });
});
