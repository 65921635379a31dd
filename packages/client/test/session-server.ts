/** A node's side of sessions, with a real WebSocket and an answer that the test chooses. */
import { createServer } from "node:https";
import { createSelfSigned, createServiceIdentity, endorse, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { fromUtf8, utf8 } from "@sealane/wire";
import {
  type Call,
  type ClientMessage,
  decodeClientMessage,
  encodeNodeMessage,
  LAST_COMMIT,
  type Reply,
  SESSION_PATH,
  SESSION_PROTOCOL,
} from "@sealane/wire/session";
import { onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";

const DAY_MS = 86_400_000;
const times = { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + DAY_MS) };
const node = suite.generateKeyPair("P-384");
const service = createServiceIdentity(suite, { name: "Sealane service", ...times });
const stranger = createServiceIdentity(suite, { name: "Sealane service", ...times });
const names = { name: "node", hosts: ["127.0.0.1"], ...times };

export const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
export const fingerprint = spkiHash(suite, service.keyPair.publicKey.spki);
const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(node.privateKey));
/** What a node can show: a certificate of its service, of another one, or of nobody. */
export const CERTIFICATES = {
  endorsed: endorse(suite, service, { ...names, publicKey: node.publicKey }),
  foreign: endorse(suite, stranger, { ...names, publicKey: node.publicKey }),
  own: createSelfSigned(suite, node, names),
};
export type Shown = keyof typeof CERTIFICATES;

/** The reply with a JSON body. */
export function reply({ id }: Pick<Call, "id">, json: unknown, more: Partial<Reply> = {}): Reply {
  return { id, more: false, status: 200, headers: {}, body: utf8(JSON.stringify(json)), ...more };
}

export interface NodeBehaviour {
  /** The certificates for the connections, one after the other. The last one stays. */
  readonly shows?: readonly [Shown, ...Shown[]];
  /** Without it, the server opens no sessions. */
  readonly session?: (message: ClientMessage, socket: WebSocket) => void;
  /** What the opening of a session names as the last commit. */
  readonly lastCommit?: () => string;
  /** Answers plain requests. */
  readonly plain?: (call: Pick<Call, "method" | "path">) => unknown;
}

export interface FakeNode {
  readonly url: string;
  readonly connections: number;
  /** How many connections have brought a byte after the handshake. */
  readonly usedConnections: number;
  /** Every request that has arrived, in a session or alone, as "GET /path". */
  readonly requests: readonly string[];
  readonly sockets: ReadonlySet<WebSocket>;
}

export async function fakeNode({
  shows = ["endorsed"],
  session,
  plain,
  lastCommit = () => "2.2",
}: NodeBehaviour): Promise<FakeNode> {
  // Anybody can copy the certificate of the service.
  const chainOf = (shown: Shown) =>
    pemEncode("CERTIFICATE", CERTIFICATES[shown]) + (shown === "own" ? "" : serviceCertificate);
  const identity = (shown: Shown) => ({ key, cert: chainOf(shown) });
  const [first, ...later] = shows;
  const requests: string[] = [];
  let connections = 0;
  const server = createServer(identity(first), ({ method = "", url = "" }, response) => {
    requests.push(`${method} ${url}`);
    response.statusCode = plain === undefined ? 404 : 200;
    response.end(JSON.stringify(plain?.({ method, path: url })));
  });
  // This connection already has its certificate. The next one gets the next certificate.
  server.on("connection", () => {
    connections += 1;
    const next = later.shift();
    if (next !== undefined) server.setSecureContext(identity(next));
  });
  const secured = [];
  server.on("secureConnection", (socket) => secured.push(socket));
  const sessions = new WebSocketServer({ noServer: true, handleProtocols: () => SESSION_PROTOCOL });
  sessions.on("headers", (lines) => lines.push(`${LAST_COMMIT}: ${lastCommit()}`));
  if (session !== undefined) {
    server.on("upgrade", (request, stream, head) => {
      if (request.url !== SESSION_PATH) throw new Error(`no session at ${request.url}`);
      sessions.handleUpgrade(request, stream, head, (socket) => {
        socket.on("message", (bytes: Buffer) => {
          const message = decodeClientMessage(bytes);
          if (message.type === "calls") requests.push(...message.calls.map(({ method, path }) => `${method} ${path}`));
          session(message, socket);
        });
      });
    });
  }
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    for (const socket of sessions.clients) socket.terminate();
    server.closeAllConnections();
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("it listens on a port");
  return {
    url: `https://127.0.0.1:${address.port}`,
    requests,
    sockets: sessions.clients,
    get usedConnections() {
      return secured.filter(({ bytesRead }) => bytesRead > 0).length;
    },
    get connections() {
      return connections;
    },
  };
}

/** Answers each call with what `json` returns for it. */
export function answering(json: (call: Call) => unknown): NonNullable<NodeBehaviour["session"]> {
  return (message, socket) => {
    if (message.type !== "calls") return;
    socket.send(encodeNodeMessage(message.calls.map((call) => reply(call, json(call)))));
  };
}

export function textOf(call: Call): string {
  return fromUtf8(call.body);
}
