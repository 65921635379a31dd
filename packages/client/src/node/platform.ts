/** Connections in Node: `ws` for sessions, and undici for `fetch`. Both trust one certificate. */
import type { Socket } from "node:net";
import { SESSION_PROTOCOL } from "@sealane/wire/session";
import type { Agent } from "undici";
import { WebSocket } from "ws";
import type { Fetch, OpenSocket, Platform } from "../carriers/platform.js";
import type { ConnectOptions } from "../interface.js";
import { checkHost, identityIn, trustIn } from "./certificates.js";
import { SilenceWatch } from "./silence-watch.js";

/** Enough for a record of 1 MiB in escaped JSON, and for the state of a thousand nodes. */
const ANSWER_BYTES_MAX = 8 * 1024 * 1024;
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

/** @throws {ClientError} `malformed` when TLS cannot use the client's certificate. */
export function nodePlatform(options: ConnectOptions): Platform {
  const { urls, follow, serviceCertificate, clientCertificate, fetch: ownFetch } = options;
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
  const restsUntilMs = new Map<string, number>();
  return {
    openSocket(url, handlers) {
      if (performance.now() < (restsUntilMs.get(url) ?? 0)) throw new Error(SILENT);
      const onSilent = (): void => void restsUntilMs.set(url, performance.now() + SILENT_REST_MS);
      // A client with one node can only wait for it.
      return openSocket(tls, urls.length > 1 || follow ? onSilent : undefined, url, handlers);
    },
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

/** @param onSilent - If given, a silent node ends the socket, and this is called first. */
function openSocket(
  tls: object,
  onSilent: (() => void) | undefined,
  ...[url, handlers]: Parameters<OpenSocket>
): ReturnType<OpenSocket> {
  // `closeTimeout` is not among the types of `ws`.
  const limits = { maxPayload: ANSWER_BYTES_MAX, closeTimeout: CLOSE_TIMEOUT_MS };
  const socket = new WebSocket(url, SESSION_PROTOCOL, { ...tls, ...limits, perMessageDeflate: false, generateMask });
  let isRefusal = false;
  let cause: unknown;
  let watch: SilenceWatch | undefined;
  const startedMs = performance.now();
  const leave = (): void => {
    cause ??= new Error(SILENT);
    onSilent?.();
    socket.terminate();
  };
  // The client's timer keeps the process alive while calls are under way. Bun has a `ws` of its
  // own, which does not show the socket.
  socket.on("upgrade", ({ socket: connection }: { readonly socket: Socket | null }) => {
    connection?.unref();
    if (!connection || onSilent === undefined) return;
    const watched = { bytesRead: () => connection.bytesRead, ping: () => socket.ping(), onSilent: leave };
    watch = new SilenceWatch(watched, performance.now() - startedMs);
  });
  socket.on("pong", () => watch?.handlePong());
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
    },
  };
}
