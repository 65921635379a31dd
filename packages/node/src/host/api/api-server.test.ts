import { once } from "node:events";
import { request } from "node:https";
import { createConnection, type Socket } from "node:net";
import { connect, type TLSSocket } from "node:tls";
import { createSelfSigned, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { describe, expect, it, onTestFinished } from "vitest";
import { LONG_BODIES_MAX, SHORT_BODY_BYTES } from "./api-guests.js";
import { type ApiHandler, ApiServer, type ApiTimeouts } from "./api-server.js";

const keyPair = suite.generateKeyPair("P-384");
const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const certificate = createSelfSigned(suite, keyPair, { name: "node", hosts: ["127.0.0.1"], ...times });
const identity = {
  certificate: pemEncode("CERTIFICATE", certificate),
  privateKey: pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey)),
};

const TIMEOUTS: ApiTimeouts = { handshakeMs: 30_000, sendMs: 300_000, silenceMs: 600_000 };
const JSON_TYPE = { "content-type": "application/json" };
const echo: ApiHandler = async ({ body }) => ({ status: 200, body });

async function listening(
  handler: ApiHandler,
  timeouts: Partial<ApiTimeouts> = {},
  first: typeof identity | null = identity,
) {
  const times = { ...TIMEOUTS, ...timeouts };
  const handlers = { handleRequest: handler, openSession: () => undefined };
  const server = await ApiServer.listen({ host: "127.0.0.1", port: 0 }, first ?? undefined, handlers, times);
  onTestFinished(() => server.close(0));
  return server;
}

/** Connects a client with TLS. */
async function connected({ port }: ApiServer): Promise<TLSSocket> {
  const socket: TLSSocket = connect({ host: "127.0.0.1", port, ca: identity.certificate });
  onTestFinished(() => void socket.destroy());
  await once(socket, "secureConnect"); // This throws if the server closes the connection first.
  return socket.on("error", () => {});
}

async function serving(handler: ApiHandler, timeouts?: Partial<ApiTimeouts>) {
  const server = await listening(handler, timeouts);
  return { server, socket: await connected(server) };
}

/** Opens `count` connections and sends nothing. */
async function silent({ port }: ApiServer, count: number): Promise<Socket[]> {
  return Promise.all(
    Array.from({ length: count }, async () => {
      const socket = createConnection({ host: "127.0.0.1", port });
      onTestFinished(() => void socket.destroy());
      await once(socket, "connect");
      return socket.on("error", () => {});
    }),
  );
}

interface Sent {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** Makes a request. @returns the status and the error code of the answer. */
async function ask({ port }: ApiServer, { method = "POST", headers = JSON_TYPE, body = "{}" }: Sent = {}) {
  const options = { host: "127.0.0.1", port, method, headers, ca: identity.certificate, agent: false };
  const outgoing = request({ ...options, path: "/" }).end(method === "GET" ? undefined : body);
  const [response] = await once(outgoing, "response");
  const text = Buffer.concat(await response.toArray()).toString();
  return [response.statusCode, text.includes("error") ? JSON.parse(text).error.code : undefined];
}

describe("strangers", () => {
  it("cannot keep others out with silent connections", async () => {
    const { server, socket } = await serving(echo);
    const post = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 2\r\n\r\n{}";
    socket.write(post);
    await once(socket, "data");
    // The system queues at most 511 connections for the server, in order. So after each answer the
    // server has all that came before.
    for (let batch = 0; batch < 5; batch++) {
      await silent(server, 220);
      expect(await ask(server)).toEqual([200, undefined]);
    }
    // A client that was served before keeps its connection.
    socket.write(post);
    await once(socket, "data");
  });

  it("lose their connection when they do not finish a handshake or the headers of a request", async () => {
    const server = await listening(echo, { handshakeMs: 500 });
    const quiet = createConnection({ host: "127.0.0.1", port: server.port });
    const slow = connect({ host: "127.0.0.1", port: server.port, ca: identity.certificate });
    slow.once("secureConnect", () => slow.write("GET / HTTP/1.1\r\n"));
    const ended = (socket: Socket) => new Promise((resolve) => socket.on("error", () => {}).once("close", resolve));
    await Promise.all([quiet, slow].map((socket) => ended(socket.resume())));
  });

  it("cannot fill the memory with unfinished bodies, and do not keep others from sending long ones", async () => {
    const server = await listening(echo);
    const part = "a".repeat(SHORT_BODY_BYTES + 1);
    const head = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 1000000\r\n\r\n";
    const first = await connected(server);
    first.write(head + part);
    const told = once(first, "data");
    for (let count = 1; count < LONG_BODIES_MAX; count++) (await connected(server)).write(head + part);
    expect(await ask(server, { body: "a".repeat(1_000_000) })).toEqual([200, undefined]);
    expect(String((await told)[0])).toContain("overloaded");
  });
});

it("accepts no clients before it has a certificate", async () => {
  const server = await listening(echo, {}, null);
  await expect(ask(server)).rejects.toThrow();
  server.setIdentity(identity);
  expect(await ask(server)).toEqual([200, undefined]);
});

it("speaks no version of TLS before 1.3", async () => {
  const { port } = await listening(echo);
  const socket = connect({ host: "127.0.0.1", port, ca: identity.certificate, maxVersion: "TLSv1.2" });
  onTestFinished(() => void socket.destroy());
  await expect(once(socket, "secureConnect")).rejects.toMatchObject({ code: "ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION" });
});

it("accepts JSON from programs, but no writes from web pages of other sites", async () => {
  const server = await listening(echo);
  const type = (value: string) => ({ "content-type": value });
  for (const headers of [{}, type("application/json; charset=utf-8"), type("Application/JSON")]) {
    expect(await ask(server, { headers })).toEqual([200, undefined]);
  }
  for (const value of ["text/plain", "application/x-www-form-urlencoded", "application/jsonp", ""]) {
    expect(await ask(server, { headers: type(value) })).toEqual([200, undefined]);
    for (const page of [{ origin: `https://127.0.0.1:${server.port}` }, { "sec-fetch-site": "same-origin" }]) {
      expect(await ask(server, { headers: { ...type(value), ...page } })).toEqual([400, "malformed"]);
    }
  }
  const own = `https://127.0.0.1:${server.port}`;
  for (const [headers, status] of [
    [{ origin: "https://evil.example" }, 403],
    [{ origin: "null" }, 403],
    [{ origin: own, "sec-fetch-site": "cross-site" }, 403],
    [{ "sec-fetch-site": "same-site" }, 403],
    [{ origin: own }, 200],
    [{ origin: own, "sec-fetch-site": "same-origin" }, 200],
  ] as const) {
    expect(await ask(server, { headers: { ...JSON_TYPE, ...headers } })).toContain(status);
    expect(await ask(server, { headers, method: "GET" })).toContain(200);
  }
});

it("disconnects a client that does not read a long answer", async () => {
  let begin: () => void = () => {};
  const asked = new Promise<void>((resolve) => {
    begin = resolve;
  });
  const { server, socket } = await serving(
    async () => {
      begin();
      return { status: 200, body: new Uint8Array(64 * 1024 * 1024) };
    },
    { sendMs: 50 },
  );
  socket.pause();
  socket.write("GET /tx HTTP/1.1\r\nhost: a\r\n\r\n");
  await asked;
  await server.close(600_000); // This resolves when no connection is left.
});

it("tells the handler when a client disconnects before its answer", async () => {
  const signals: AbortSignal[] = [];
  let next: (signal: AbortSignal) => void = () => {};
  const aborted = new Promise<AbortSignal>((resolve) => {
    next = resolve;
  });
  const { socket } = await serving((request, gone) => {
    if (gone !== undefined) signals.push(gone);
    if (request.path === "/answered") return Promise.resolve({ status: 200, body: new Uint8Array(2) });
    gone?.addEventListener("abort", () => next(gone));
    socket.destroy();
    return new Promise(() => {});
  });
  const answered = new Promise((resolve) => socket.once("data", resolve));
  socket.write("GET /answered HTTP/1.1\r\nhost: a\r\n\r\n");
  await answered;
  socket.write("GET /never HTTP/1.1\r\nhost: a\r\n\r\n");
  expect(await aborted).toBe(signals[1]);
  expect(signals.map((signal) => signal.aborted)).toEqual([false, true]);
});

it("stops sending a file that has to make room, and passes on the address of the client", async () => {
  const givesWay = new AbortController();
  const remoteAddresses: (string | undefined)[] = [];
  const { server, socket } = await serving(({ remoteAddress }) => {
    remoteAddresses.push(remoteAddress);
    const endless = async function* () {
      for (;;) yield new Uint8Array(65_536);
    };
    const file = { status: 200, headers: {}, bytes: 2 ** 40, pieces: endless(), timeoutMs: 600_000 } as const;
    return Promise.resolve({ ...file, givesWay: givesWay.signal, done: () => {} });
  });
  socket.write("GET /node/snapshot/x HTTP/1.1\r\nhost: a\r\n\r\n");
  await new Promise((resolve) => socket.once("data", resolve));
  socket.pause();
  givesWay.abort();
  await server.close(600_000); // This resolves when no connection is left.
  expect(remoteAddresses).toEqual(["127.0.0.1"]);
});

describe("a write that has reached the node is undecided", () => {
  const PUT = "PUT /records/a HTTP/1.1\r\nhost: node\r\ncontent-length: 2\r\n\r\n{}";

  it.each([
    ["if invalid bytes follow it", `${PUT}}\r\n\r\n`, () => new Promise<never>(() => {})],
    ["if the node fails", PUT, () => Promise.reject(new Error("a bug"))],
  ])("%s", async (_, sent, handler) => {
    const { socket } = await serving(handler);
    socket.write(sent);
    expect(String((await once(socket, "data"))[0])).toMatch(/^HTTP\/1.1 504 /);
  });
});
