/** The port for web pages. `web.long.test.ts` uses it from a real browser. */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { connect } from "node:tls";
import { map, utf8Text } from "@sealane/kv";
import { SESSION_PATH, SESSION_PROTOCOL } from "@sealane/wire/session";
import { Agent, request } from "undici";
import { describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { authenticated, defineApp, everyone, read, startNode, write } from "../src/index.js";
import { found, renewWebCertificate, sharedByTests, temporaryDir, type WatchedNode, webPort } from "./support.js";

const OWN = "https://app.example.com";
const FOREIGN = "https://evil.example";
const JSON_TYPE = { "content-type": "application/json" };
const notes = map("notes", { key: utf8Text, value: utf8Text });

/** An application that believes cookies, which it should not do. */
const app = defineApp({
  name: "notes",
  authenticate: [
    {
      headers: ["cookie", "x-user"],
      identify({ headers }) {
        const id = headers["x-user"] ?? headers.cookie;
        return id === undefined ? undefined : { id, roles: [] };
      },
    },
  ],
  endpoints: {
    "GET /who": read({ allow: authenticated, handler: (_state, { caller }) => caller.id }),
    "PUT /notes/:id": write({ allow: everyone, handler: (tx, { params: { id } }) => tx.map(notes).put(id, id) }),
  },
});

describe("the port for web pages", () => {
  const world = sharedByTests(async () => {
    const { web, certificate } = await webPort(OWN);
    const { node } = await found({ app, web });
    return { address: node.webAddress ?? "", certificate };
  });

  async function ask(method: string, path: string, headers: Readonly<Record<string, string>>) {
    const { address, certificate } = world();
    const dispatcher = new Agent({ connect: { ca: certificate } });
    onTestFinished(() => dispatcher.close());
    const answer = await request(`https://${address}${path}`, { method, headers, dispatcher });
    await answer.body.dump();
    return { status: answer.statusCode, reader: answer.headers["access-control-allow-origin"], ...answer };
  }

  it("lets pages of the listed sites write, and read the answers", async () => {
    const asked = { "access-control-request-method": "PUT", "access-control-request-headers": "content-type,x-user" };
    const { status, reader, headers } = await ask("OPTIONS", "/notes/a", { origin: OWN, ...asked });
    expect([status, reader]).toEqual([200, OWN]);
    expect(headers["access-control-allow-methods"]).toContain("PUT");
    expect(headers["access-control-allow-headers"]).toContain(
      "idempotency-key, write-id, call-id, write-after, write-since, read-after, traceparent, tracestate, if-match, if-none-match, if-unmodified-since, member-pass, sealane-as, x-user",
    );
    const cross = { origin: OWN, "sec-fetch-site": "cross-site" };
    expect(await ask("PUT", "/notes/a", { ...cross, ...JSON_TYPE })).toMatchObject({ status: 200, reader: OWN });
    expect(await ask("GET", "/who", { ...cross, "x-user": "ada" })).toMatchObject({ status: 200, reader: OWN });
  });

  it("lets other pages neither write nor read", async () => {
    for (const origin of [FOREIGN, "null", `${OWN}.evil.example`, OWN.toUpperCase()]) {
      expect(await ask("OPTIONS", "/notes/a", { origin })).toMatchObject({ status: 403, reader: undefined });
      expect(await ask("PUT", "/notes/a", { origin, ...JSON_TYPE })).toMatchObject({ status: 403, reader: undefined });
      expect(await ask("GET", "/who", { origin, "x-user": "ada" })).toMatchObject({ reader: undefined });
    }
  });

  it("believes nothing that a browser adds by itself", async () => {
    const { status, headers } = await ask("GET", "/who", { origin: OWN, cookie: "ada" });
    expect([status, headers["access-control-allow-credentials"]]).toEqual([401, undefined]);
  });

  it("opens sessions only for pages of the listed sites", async () => {
    const { address, certificate: ca } = world();
    const open = async (origin: string): Promise<number | undefined> => {
      const socket = new WebSocket(`wss://${address}${SESSION_PATH}`, SESSION_PROTOCOL, { ca, origin });
      onTestFinished(() => socket.terminate());
      socket.on("error", () => {});
      const refused = once(socket, "unexpected-response").then(([, { statusCode }]) => statusCode);
      return Promise.race([once(socket, "open").then(() => 101), refused]);
    };
    expect([await open(OWN), await open(FOREIGN)]).toEqual([101, 403]);
  });

  it("names its last commit when a session opens, and shows that header to pages", async () => {
    const { address, certificate: ca } = world();
    const socket = new WebSocket(`wss://${address}${SESSION_PATH}`, SESSION_PROTOCOL, { ca, origin: OWN });
    onTestFinished(() => socket.terminate());
    socket.on("error", () => {});
    const [opening] = await once(socket, "upgrade");
    const { headers } = await ask("GET", "/tx/1.1", { origin: OWN });
    for (const each of [opening.headers, headers]) expect(each["sealane-last-commit"]).toMatch(/^\d+\.[1-9]\d*$/);
    expect(headers["access-control-expose-headers"]).toContain("sealane-last-commit");
  });
});

it("a renewed certificate needs no restart, and an invalid one changes nothing", async () => {
  const { web, certificate } = await webPort(OWN);
  const watched = await found({ web });
  const [host = "", port] = watched.node.webAddress?.split(":") ?? [];
  const shows = async (ca: string): Promise<boolean> => {
    const socket = connect({ host, port: Number(port), ca });
    onTestFinished(() => void socket.destroy());
    return once(socket, "secureConnect").then(
      () => true,
      () => false,
    );
  };
  const changes = () => watched.events.flatMap((event) => (event.type === "web-certificate" ? [event.problem] : []));
  expect(await shows(certificate)).toBe(true);
  await writeFile(web.certificateFile, "no certificate");
  await watched.until(() => changes().length > 0);
  expect([changes()[0], await shows(certificate)]).toEqual([expect.stringContaining(web.certificateFile), true]);
  const renewed = await renewWebCertificate(web);
  await watched.until(() => changes().at(-1) === undefined);
  expect([await shows(renewed), await shows(certificate)]).toEqual([true, false]);
});

it("a node does not start without a valid certificate or with an invalid origin", async () => {
  const { web } = await webPort(OWN);
  const start = async (changes: object) =>
    startNode({ dataDir: await temporaryDir(), service: { type: "new" }, web: { ...web, ...changes } });
  const bad = expect.objectContaining({ name: "NodeError", code: "bad-certificate" });
  await expect(start({ keyFile: web.certificateFile })).rejects.toEqual(bad);
  await expect(start({ certificateFile: "/nowhere" })).rejects.toEqual(bad);
  for (const origin of ["*", "null", "app.example.com", `${OWN}/`])
    await expect(start({ origins: [origin] })).rejects.toThrow(TypeError);
});

it("the port for web pages takes TLS 1.2 and keeps connections longer only if it is told to", async () => {
  const { web, certificate: ca } = await webPort(OWN);
  const ask = async ({ node }: WatchedNode, tls: object) => {
    const dispatcher = new Agent({ connect: { ca, ...tls } });
    onTestFinished(() => dispatcher.destroy());
    return (await request(`https://${node.webAddress}/health`, { dispatcher })).headers["keep-alive"];
  };
  const [usual, told] = await Promise.all([found({ web }), found({ web: { ...web, tlsMin: "1.2", idleMs: 620_000 } })]);
  const old = { maxVersion: "TLSv1.2" };
  expect([await ask(usual, {}), await ask(told, old)]).toEqual(["timeout=75", "timeout=620"]);
  await expect(ask(usual, old)).rejects.toThrow(/protocol version/);
  await expect(ask(told, { ...old, ciphers: "ECDHE-ECDSA-AES128-SHA" })).rejects.toThrow(/handshake failure/);
});
