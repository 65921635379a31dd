/**
 * Connections in Node: `ws` for sessions, and undici for `fetch`. Each library loads with its first
 * use. Most programs never need undici, and a program with a folder needs neither.
 */
import { setMaxListeners } from "node:events";
import { performance } from "node:perf_hooks";
import { setImmediate } from "node:timers";
import type { Agent } from "undici";
import type { OpenSocket, Platform } from "../carriers/platform.js";
import { ANSWER_BYTES_MAX, CONNECT_TIMEOUT_MS, type ConnectionConfig, handOver, SILENT } from "./dial.js";

/** Without sessions, each connection carries one request at a time. */
const CONNECTIONS_MAX = 16;
/**
 * The client does not connect to a silent node for this long. An attempt would hang while the other
 * nodes finish their election.
 */
const SILENT_REST_MS = 2_000;

export function connections(config: ConnectionConfig): Pick<Platform, "openSocket" | "fetch" | "afterTurn" | "close"> {
  const { tls, dial, onThaw } = config;
  const closed = new AbortController();
  // Each connection that is being opened listens.
  setMaxListeners(0, closed.signal);
  let agent: Agent | undefined;
  onThaw?.(() => {
    // Its idle connections may be dead. The others finish their requests first.
    agent?.close().catch(() => {});
    agent = undefined;
  });
  const restsUntilMs = new Map<string, number>();
  return {
    openSocket(url, handlers) {
      if (performance.now() < (restsUntilMs.get(url) ?? 0)) throw new Error(SILENT);
      return openSoon(config, () => void restsUntilMs.set(url, performance.now() + SILENT_REST_MS), url, handlers);
    },
    async fetch(url, init) {
      const undici = await import("undici");
      agent ??= new undici.Agent({
        connect: dial
          ? ({ host }, done) => handOver(dial(new URL(`https://${host}`), closed.signal), done)
          : { ...tls, timeout: CONNECT_TIMEOUT_MS },
        connections: CONNECTIONS_MAX,
        maxResponseSize: ANSWER_BYTES_MAX,
      });
      return undici.fetch(url, { ...init, dispatcher: agent });
    },
    afterTurn: (callback) => void setImmediate(callback),
    close() {
      // `agent.close` would wait for calls that were given up.
      void agent?.destroy();
      closed.abort();
    },
  };
}

/** A session sends nothing before its socket is open, so no message can get lost meanwhile. */
function openSoon(
  config: ConnectionConfig,
  onSilent: () => void,
  ...[url, handlers]: Parameters<OpenSocket>
): ReturnType<OpenSocket> {
  let socket: ReturnType<OpenSocket> | undefined;
  let isClosed = false;
  import("./socket.js")
    .then(({ openSocket }) => {
      if (!isClosed) socket = openSocket(config, onSilent, url, handlers);
    })
    .catch((cause: unknown) => {
      if (!isClosed) handlers.closed({ isRefusal: false, cause });
    });
  return {
    send: (bytes) => socket?.send(bytes),
    close() {
      isClosed = true;
      socket?.close();
    },
  };
}
