/** The WebSocket of a session in Node. */
import type { Socket } from "node:net";
import { performance } from "node:perf_hooks";
import { LAST_COMMIT, SESSION_PROTOCOL } from "@sealane/wire/session";
import type { buildConnector } from "undici";
import { WebSocket } from "ws";
import type { OpenSocket } from "../carriers/platform.js";
import { ANSWER_BYTES_MAX, type ConnectionConfig, handOver, SILENT } from "./dial.js";
import { SilenceWatch } from "./silence-watch.js";

/** A node that ends a session closes the connection within this time. */
const CLOSE_TIMEOUT_MS = 1_000;

/** @param onSilent - Called before the socket ends, if its node has gone silent. */
export function openSocket(
  { tls, dial, leavesSilentNodes, onThaw }: ConnectionConfig,
  onSilent: () => void,
  ...[url, handlers]: Parameters<OpenSocket>
): ReturnType<OpenSocket> {
  // `closeTimeout` is not among the types of `ws`.
  const limits = { maxPayload: ANSWER_BYTES_MAX, closeTimeout: CLOSE_TIMEOUT_MS };
  const closed = new AbortController();
  // `node:http` also takes the connection from a callback, which the types of `ws` do not know.
  const checked: object | undefined = dial && {
    createConnection: (_: unknown, done: buildConnector.Callback) => handOver(dial(new URL(url), closed.signal), done),
  };
  // Its types also have another `checkServerIdentity` than `node:tls` calls.
  const trust: object = tls;
  const socket = new WebSocket(url, SESSION_PROTOCOL, {
    ...trust,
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
  let wasFrozen = false;
  const stopListening = onThaw?.(() => {
    wasFrozen = true;
    // The connection may have been dropped without a word. A ping finds that out.
    watch?.handleSent(0);
  });
  const stopWatching = (): void => {
    stopListening?.();
    watch?.stop();
  };
  const leave = (): void => {
    cause ??= new Error(SILENT);
    // After a freeze the node is probably well, and only this connection is dead.
    if (!wasFrozen) onSilent();
    socket.terminate();
  };
  // The client's timer keeps the process alive while calls are under way. Bun has a `ws` of its
  // own, which does not show the socket.
  socket.on("upgrade", (answer) => {
    const connection: Socket | null = answer.socket;
    lastCommit = answer.headers[LAST_COMMIT]?.toString();
    connection?.unref();
    if (!connection || !leavesSilentNodes) return;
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
    stopWatching();
    if (reason.length > 0) cause ??= new Error(reason.toString());
    handlers.closed({ isRefusal, cause });
  });
  return {
    send(bytes) {
      watch?.handleSent(bytes.length);
      socket.send(bytes);
    },
    close() {
      stopWatching();
      socket.removeAllListeners("close");
      socket.terminate();
      closed.abort();
    },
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
