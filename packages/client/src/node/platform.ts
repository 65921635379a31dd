/** Connections in Node: `ws` for sessions, and undici for `fetch`. Both trust one certificate. */
import type { Socket } from "node:net";
import { SESSION_PROTOCOL } from "@sealane/wire/session";
import type { Agent } from "undici";
import { WebSocket } from "ws";
import type { Fetch, OpenSocket, Platform } from "../carriers/platform.js";
import type { ConnectOptions } from "../interface.js";
import { checkHost, identityIn, trustIn } from "./certificates.js";

/** Enough for a record of 1 MiB in escaped JSON, and for the state of a thousand nodes. */
const ANSWER_BYTES_MAX = 8 * 1024 * 1024;
const CONNECT_TIMEOUT_MS = 5_000;
/** A node that ends a session closes the connection within this time. */
const CLOSE_TIMEOUT_MS = 1_000;
/** Without sessions, each connection carries one request at a time. */
const CONNECTIONS_MAX = 16;

/** @throws {ClientError} `malformed` when TLS cannot use the client's certificate. */
export function nodePlatform({ serviceCertificate, clientCertificate, fetch: ownFetch }: ConnectOptions): Platform {
  const { distrust, ...trust } = trustIn(serviceCertificate);
  const tls = {
    minVersion: "TLSv1.3",
    checkServerIdentity: checkHost,
    ...trust,
    ...(clientCertificate && ownFetch === undefined && identityIn(clientCertificate)),
  } as const;
  let agent: Agent | undefined;
  const fetch: Fetch = async (url, init) => {
    // Most programs need only sessions, and undici takes a while to load.
    const undici = await import("undici");
    agent ??= new undici.Agent({
      connect: { ...tls, timeout: CONNECT_TIMEOUT_MS },
      connections: CONNECTIONS_MAX,
      maxResponseSize: ANSWER_BYTES_MAX,
    });
    return undici.fetch(url, { ...init, dispatcher: agent });
  };
  return {
    openSocket: (url, handlers) => openSocket(tls, url, handlers),
    fetch,
    afterTurn: (callback) => void setImmediate(callback),
    distrust,
    // `agent.close` would wait for calls that were given up.
    close: () => void agent?.destroy(),
  };
}

/**
 * RFC 6455 §5.3 asks for a random mask, so that a hostile script cannot choose the bytes that a
 * proxy sees. Here TLS hides them, up to the node itself. With a mask of zeros, neither end
 * has to change each byte.
 */
function generateMask(mask: Buffer): void {
  mask.fill(0);
}

function openSocket(tls: object, ...[url, handlers]: Parameters<OpenSocket>): ReturnType<OpenSocket> {
  // `closeTimeout` is not among the types of `ws`.
  const limits = { maxPayload: ANSWER_BYTES_MAX, closeTimeout: CLOSE_TIMEOUT_MS };
  const socket = new WebSocket(url, SESSION_PROTOCOL, { ...tls, ...limits, perMessageDeflate: false, generateMask });
  let isRefusal = false;
  let cause: unknown;
  // The client's timer keeps the process alive while calls are under way. Bun has a `ws` of its
  // own, which does not show the socket.
  socket.on("upgrade", ({ socket: connection }: { readonly socket: Socket | null }) => void connection?.unref());
  socket.on("open", () => handlers.opened());
  // Without the option `binaryType`, each message is one Buffer.
  socket.on("message", (message) => handlers.received(message as Buffer));
  socket.on("unexpected-response", (_, { statusCode }) => {
    isRefusal = true;
    cause = new Error(`the server opened no session, but answered with status ${statusCode}`);
    socket.terminate();
  });
  socket.on("error", (error) => {
    cause ??= error;
  });
  socket.on("close", (_, reason) => {
    if (reason.length > 0) cause ??= new Error(reason.toString());
    handlers.closed({ isRefusal, cause });
  });
  return {
    send: (bytes) => socket.send(bytes),
    close() {
      socket.removeAllListeners("close");
      socket.terminate();
    },
  };
}
