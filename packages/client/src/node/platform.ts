/** Connections in Node: `ws` for sessions, and undici for `fetch`. Both trust one certificate. */

import { setMaxListeners } from "node:events";
import type { Socket } from "node:net";
import { performance } from "node:perf_hooks";
import { setImmediate } from "node:timers";
import { LAST_COMMIT, SESSION_PROTOCOL } from "@sealane/wire/session";
import type { Agent, buildConnector } from "undici";
import { WebSocket } from "ws";
import type { Fetch, OpenSocket, Platform } from "../carriers/platform.js";
import { malformed } from "../errors.js";
import type { ConnectOptions } from "../interface.js";
import { type AttestedConfig, connectAttested, unattested } from "./attested.js";
import { checkHost, identityIn, trustIn } from "./certificates.js";
import { realClock } from "./real-clock.js";
import { SilenceWatch } from "./silence-watch.js";

/** Enough for the proof of a value of 16 MiB. */
const ANSWER_BYTES_MAX = 32 * 1024 * 1024;
const CONNECT_TIMEOUT_MS = 5_000;
/** A node that ends a session closes the connection within this time. */
const CLOSE_TIMEOUT_MS = 1_000;
/** Without sessions, each connection carries one request at a time. */
const CONNECTIONS_MAX = 16;
/**
 * The client does not connect to a silent node for this long. An attempt would hang while the other
 * nodes finish their election.
 */
const SILENT_REST_MS = 2_000;
const SILENT = "the node did not answer a ping";

/** @throws {ClientError} `malformed` when the client's certificate or `attested` cannot be used. */
export function nodePlatform(options: ConnectOptions): Platform {
  const { urls, follow, serviceCertificate, clientCertificate, fetch: ownFetch } = options;
  const { distrust, ...trust } = trustIn(serviceCertificate);
  const tls = {
    minVersion: "TLSv1.3",
    checkServerIdentity: checkHost,
    ...trust,
    ...(clientCertificate && ownFetch === undefined && identityIn(clientCertificate)),
  } as const;
  const demand = demandIn(options);
  const attested = demand && { demand, tls, timeoutMs: CONNECT_TIMEOUT_MS };
  const closed = new AbortController();
  // Each connection that is being opened listens.
  setMaxListeners(0, closed.signal);
  let agent: Agent | undefined;
  const fetch: Fetch = async (url, init) => {
    // Most programs need only sessions, and undici takes a while to load.
    const undici = await import("undici");
    agent ??= new undici.Agent({
      connect: attested
        ? ({ host }, done) => handOver(connectAttested(attested, new URL(`https://${host}`), closed.signal), done)
        : { ...tls, timeout: CONNECT_TIMEOUT_MS },
      connections: CONNECTIONS_MAX,
      maxResponseSize: ANSWER_BYTES_MAX,
    });
    return undici.fetch(url, { ...init, dispatcher: agent });
  };
  const restsUntilMs = new Map<string, number>();
  return {
    openSocket(url, handlers) {
      if (performance.now() < (restsUntilMs.get(url) ?? 0)) throw new Error(SILENT);
      const onSilent = (): void => void restsUntilMs.set(url, performance.now() + SILENT_REST_MS);
      // A client with one node can only wait for it.
      return openSocket(tls, attested, urls.length > 1 || follow ? onSilent : undefined, url, handlers);
    },
    fetch,
    clock: realClock,
    afterTurn: (callback) => void setImmediate(callback),
    distrust(error) {
      const found = distrust(error);
      return (
        unattested(error) ??
        (found && { ...found, reason: `has no valid certificate from the service. ${found.reason}` })
      );
    },
    attests: true,
    close() {
      // `agent.close` would wait for calls that were given up.
      void agent?.destroy();
      closed.abort();
    },
  };
}

/** A demand that cannot be met on every connection is an error, and is never left out. */
function demandIn({ attested, fetch }: ConnectOptions): ConnectOptions["attested"] {
  if (attested === undefined) return undefined;
  if (typeof attested !== "function") throw malformed("`attested` must be `demand(policy)` of sealane/attestation");
  if (fetch !== undefined) throw malformed("`attested` cannot check the connections of your own `fetch`");
  // These runtimes have their own `ws` or HTTP client, which may open connections past the check.
  if ("bun" in process.versions || "deno" in process.versions) throw malformed("`attested` needs Node.js");
  return attested;
}

/** Both libraries take a connection from a callback. */
function handOver(connection: Promise<Socket>, done: buildConnector.Callback): void {
  connection.then(
    (socket) => done(null, socket),
    (error: Error) => done(error, null),
  );
}

/**
 * RFC 6455 §5.3 asks for a random mask, so that a hostile script cannot choose the bytes that a
 * proxy sees. Here TLS hides them, up to the node itself. With a mask of zeros, neither end
 * has to change each byte.
 */
function generateMask(mask: Buffer): void {
  mask.fill(0);
}

/** @param onSilent - If given, a silent node ends the socket, and this is called first. */
function openSocket(
  tls: object,
  attested: AttestedConfig | undefined,
  onSilent: (() => void) | undefined,
  ...[url, handlers]: Parameters<OpenSocket>
): ReturnType<OpenSocket> {
  // `closeTimeout` is not among the types of `ws`.
  const limits = { maxPayload: ANSWER_BYTES_MAX, closeTimeout: CLOSE_TIMEOUT_MS };
  const closed = new AbortController();
  // `node:http` also takes the connection from a callback, which the types of `ws` do not know.
  const checked: object | undefined = attested && {
    createConnection: (_: unknown, done: buildConnector.Callback) =>
      handOver(connectAttested(attested, new URL(url), closed.signal), done),
  };
  const socket = new WebSocket(url, SESSION_PROTOCOL, {
    ...tls,
    ...limits,
    ...checked,
    perMessageDeflate: false,
    generateMask,
  });
  let isRefusal = false;
  let cause: unknown;
  let lastCommit: string | undefined;
  let watch: SilenceWatch | undefined;
  const startedMs = performance.now();
  const leave = (): void => {
    cause ??= new Error(SILENT);
    onSilent?.();
    socket.terminate();
  };
  // The client's timer keeps the process alive while calls are under way. Bun has a `ws` of its
  // own, which does not show the socket.
  socket.on("upgrade", (answer) => {
    const connection: Socket | null = answer.socket;
    lastCommit = answer.headers[LAST_COMMIT]?.toString();
    connection?.unref();
    if (!connection || onSilent === undefined) return;
    const watched = { bytesRead: () => connection.bytesRead, ping: () => socket.ping(), onSilent: leave };
    watch = new SilenceWatch(watched, performance.now() - startedMs);
  });
  socket.on("pong", () => watch?.handlePong());
  socket.on("open", () => handlers.opened(lastCommit));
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
    watch?.stop();
    if (reason.length > 0) cause ??= new Error(reason.toString());
    handlers.closed({ isRefusal, cause });
  });
  return {
    send(bytes) {
      watch?.handleSent(bytes.length);
      socket.send(bytes);
    },
    close() {
      watch?.stop();
      socket.removeAllListeners("close");
      socket.terminate();
      closed.abort();
    },
  };
}
