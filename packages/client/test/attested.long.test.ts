/** A client that demands attested nodes, against servers with real TLS and a made-up processor. */
import { once } from "node:events";
import { createServer } from "node:https";
import type { TLSSocket } from "node:tls";
import { demand } from "@sealane/attestation";
import { type Quote, virtualQuote } from "@sealane/attestation/policy";
import { madeUpAmd } from "@sealane/attestation/testing";
import { createSelfSigned, createServiceIdentity, endorse, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { decodeClientMessage, encodeNodeMessage, SESSION_PATH, SESSION_PROTOCOL } from "@sealane/wire/session";
import { describe, expect, onTestFinished, test } from "vitest";
import { WebSocketServer } from "ws";
import { connect as connectInBrowser } from "../src/browser.js";
import { type ConnectOptions, connect, createClient } from "../src/index.js";
import { reply } from "./session-server.js";

const RECORD = { key: "k", value: 1, txId: "2.3" };
const [QUOTE, GET] = ["GET /node/quotes/self", "GET /records/k"];
/** On a slow machine, the client may give up a connection and ask again. */
const ONLY_QUOTE = new Set([QUOTE]);
const TIMES = { notBefore: new Date("2020-01-01"), notAfter: new Date("2099-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...TIMES });
const amd = madeUpAmd();
const [good, other] = [amd.machine(), amd.machine({ measurement: "cc".repeat(48) })];
const POLICY = {
  measurements: ["aa".repeat(48)],
  hostData: ["bb".repeat(32)],
  minimumTcbs: { "00a10f11": "541700000000000a" },
};
const attested = demand(POLICY, amd.verifyQuote);

function newIdentity() {
  const { publicKey, privateKey } = suite.generateKeyPair("P-256");
  const certificate = endorse(suite, service, { publicKey, name: "node", hosts: ["127.0.0.1"], ...TIMES });
  const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey));
  return { id: spkiHash(suite, publicKey.spki), key, cert: pemEncode("CERTIFICATE", certificate) };
}

function answerOf({ format, quote, endorsements }: Quote): string {
  return JSON.stringify({ format, raw: quote, endorsements });
}

interface Behaviour {
  /** A body, a status, or nothing at all. By default it is a good quote. */
  readonly quote?: (nodeId: string) => string | number | undefined;
  readonly redirectTo?: string;
}

async function startNode(
  hasSessions: boolean,
  { quote = (id) => answerOf(good.quote(id)), redirectTo }: Behaviour = {},
) {
  const identity = newIdentity();
  /** What each connection has carried. */
  const seen = new Map<TLSSocket, string[]>();
  /** The headers of requests for the quote, and whether each came with a certificate. */
  const asked: { headers: string[]; hasCertificate: boolean }[] = [];
  const head = (path: string) =>
    redirectTo === undefined ? { status: 200, headers: {} } : { status: 307, headers: { location: redirectTo + path } };
  const server = createServer({ ...identity, requestCert: true, rejectUnauthorized: false }, (request, response) => {
    const { method, url = "", headers } = request;
    const socket = request.socket as TLSSocket; // the server speaks TLS
    seen.get(socket)?.push(`${method} ${url}`);
    if (url === SESSION_PATH) return void response.writeHead(404).end();
    if (`${method} ${url}` !== QUOTE)
      return void response.writeHead(head(url).status, head(url).headers).end(JSON.stringify(RECORD));
    asked.push({ headers: Object.keys(headers), hasCertificate: socket.getPeerX509Certificate() !== undefined });
    const answer = quote(identity.id);
    if (typeof answer === "number") response.writeHead(answer).end();
    else if (answer !== undefined) response.end(answer);
  });
  server.on("secureConnection", (socket) => seen.set(socket, []));
  const sessions = new WebSocketServer({ noServer: true, handleProtocols: () => SESSION_PROTOCOL });
  if (hasSessions) {
    server.on("upgrade", (request, stream: TLSSocket, bytes) => {
      seen.get(stream)?.push(`GET ${SESSION_PATH}`);
      sessions.handleUpgrade(request, stream, bytes, (socket) => {
        socket.on("message", (data: Buffer) => {
          const message = decodeClientMessage(data);
          if (message.type !== "calls") return;
          seen.get(stream)?.push(...message.calls.map(({ method, path }) => `${method} ${path}`));
          socket.send(encodeNodeMessage(message.calls.map((call) => reply(call, RECORD, head(call.path)))));
        });
      });
    });
  }
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cut = () => {
    for (const socket of seen.keys()) socket.destroy();
  };
  onTestFinished(() => {
    cut();
    server.close();
  });
  const connections = () => [...seen.values()].filter((requests) => requests.length > 0);
  return {
    url: `https://127.0.0.1:${server.address().port}`,
    server,
    seen,
    asked,
    cut,
    connections,
    requests: () => connections().flat(),
  };
}

function connected(nodes: readonly { readonly url: string }[], options: Partial<ConnectOptions> = {}) {
  const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
  const headers = () => ({ authorization: "Bearer secret" });
  const client = connect({
    urls: nodes.map(({ url }) => url),
    serviceCertificate,
    follow: false,
    attested,
    headers,
    ...options,
  });
  onTestFinished(() => client.close());
  return client;
}

describe.each([
  ["sessions", true],
  ["plain requests", false],
])("with %s", (_, hasSessions) => {
  test("each connection begins with a request for the quote that holds nothing of the caller", async () => {
    const node = await startNode(hasSessions);
    const client = connected([node]);
    expect(await Promise.all([client.get("k"), client.get("k")])).toEqual([RECORD, RECORD]);
    node.cut();
    expect(await client.get("k")).toEqual(RECORD);
    expect(node.connections().length).toBeGreaterThan(1);
    for (const requests of node.connections()) expect(requests.lastIndexOf(QUOTE)).toBe(0);
    for (const { headers } of node.asked) expect(headers).toEqual(["host", "accept", "connection"]);
  });

  test("another key at the same address is refused, although it shows the quote that passed", async () => {
    const node = await startNode(hasSessions);
    const client = connected([node]);
    await client.get("k");
    node.server.setSecureContext(newIdentity());
    node.cut();
    await expect(client.get("k")).rejects.toMatchObject({
      code: "untrusted",
      message: expect.stringContaining("not for that of node"),
    });
    expect(node.requests().filter((request) => request === GET)).toEqual([GET]);
  });

  test("the client leaves out a node with another measurement, and uses the next", async () => {
    const wrong = await startNode(hasSessions, { quote: (id) => answerOf(other.quote(id)) });
    expect(await connected([wrong, await startNode(hasSessions)]).get("k")).toEqual(RECORD);
    expect(new Set(wrong.requests())).toEqual(ONLY_QUOTE);
  });

  test("the target of a redirect must pass too", async () => {
    // The target shows a good quote only at the third attempt.
    const machines = [other, other];
    const target = await startNode(hasSessions, { quote: (id) => answerOf((machines.pop() ?? good).quote(id)) });
    expect(await connected([await startNode(hasSessions, { redirectTo: target.url })]).get("k")).toEqual(RECORD);
    expect(target.connections().slice(0, 2)).toEqual([[QUOTE], [QUOTE]]);
  });
});

test.each<[string, Behaviour["quote"] & {}]>([
  ["measurement cccc", (id) => answerOf(other.quote(id))],
  ["not for that of node", () => answerOf(good.quote("12".repeat(32)))],
  ["format Insecure_Virtual", (id) => answerOf(virtualQuote(id, "bb".repeat(32)))],
  ["debugging", (id) => answerOf(amd.machine({ debugging: true }).quote(id))],
  ["UVM endorsements", (id) => answerOf(good.quote(id)).replace("{", '{"uvm_endorsements":"AAAA",')],
  ["no quote (status 404)", () => 404],
  ["no quote (status 307)", () => 307],
  ["not JSON", () => "<html>"],
  ['no valid "format"', () => "null"],
  ["too long", () => " ".repeat(1_000_000)],
])("a write is not sent, and the error says: %s", async (part, quote) => {
  const node = await startNode(true, { quote });
  const error = await connected([node])
    .put("k", 1)
    .catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: "untrusted", retryable: false, message: expect.stringContaining(part) });
  expect(String(error)).toContain(`${node.url} has no valid attestation. `);
  expect(new Set(node.requests())).toEqual(ONLY_QUOTE);
});

test("by default, a demand trusts only AMD", async () => {
  const call = connected([await startNode(true)], { attested: demand(POLICY) }).get("k");
  await expect(call).rejects.toThrow("not AMD's root");
});

test("a check that answers later is awaited", async () => {
  const node = await startNode(true);
  // A program in JavaScript can pass such a function.
  const late: unknown = () => Promise.reject(new Error("No."));
  await expect(connected([node], { attested: late as typeof attested }).get("k")).rejects.toMatchObject({
    code: "untrusted",
  });
  expect(new Set(node.requests())).toEqual(ONLY_QUOTE);
});

test("a busy node is asked again", async () => {
  const statuses = [503, 429];
  const node = await startNode(true, { quote: (id) => statuses.pop() ?? answerOf(good.quote(id)) });
  expect(await connected([node]).get("k")).toEqual(RECORD);
});

test("closing the client ends its wait for a quote", async () => {
  let closed: Promise<unknown> | undefined;
  const node = await startNode(true, {
    quote() {
      closed = Promise.all(
        [...node.seen.keys()].map((socket) => new Promise((resolve) => socket.on("close", resolve))),
      );
      client.close();
      return undefined;
    },
  });
  const client = connected([node]);
  await expect(client.get("k")).rejects.toMatchObject({ code: "aborted" });
  await closed;
  expect(new Set(node.requests())).toEqual(ONLY_QUOTE);
});

test("a node sees the client's certificate only after it has passed without it", async () => {
  const keyPair = suite.generateKeyPair("P-256");
  const clientCertificate = {
    certificate: pemEncode("CERTIFICATE", createSelfSigned(suite, keyPair, { name: "user", hosts: [], ...TIMES })),
    privateKey: pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey)),
  };
  const nodes = [await startNode(true, { quote: (id) => answerOf(other.quote(id)) }), await startNode(true)];
  expect(await connected(nodes, { clientCertificate }).get("k")).toEqual(RECORD);
  expect(nodes.map(({ asked }) => [...new Set(asked.map(({ hasCertificate }) => hasCertificate))])).toEqual([
    [false],
    [false, true],
  ]);
});

test("a client that cannot keep the demand refuses it", async () => {
  const { url } = await startNode(true);
  const options = { urls: [url], attested };
  const fetch = () => Promise.reject(new Error("not called"));
  const malformed = expect.objectContaining({ code: "malformed", message: expect.stringContaining("`attested`") });
  expect(() => connectInBrowser(options)).toThrow(malformed);
  expect(() => connect({ ...options, fetch })).toThrow(malformed);
  expect(() => createClient({ ...options, fetch })).toThrow(malformed);
  expect(() => connect({ ...options, attested: POLICY })).toThrow(malformed);
});
