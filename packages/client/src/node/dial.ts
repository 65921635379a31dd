/** What all ways to open a connection in Node have in common. */
import { isIP, type Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import type { buildConnector } from "undici";

/** Enough for the proof of a value of 16 MiB. */
export const ANSWER_BYTES_MAX = 32 * 1024 * 1024;
export const CONNECT_TIMEOUT_MS = 5_000;
export const SILENT = "the node did not answer a ping";

export interface ConnectionConfig {
  /** The libraries open connections with these options, unless there is `dial`. */
  readonly tls: Pick<ConnectionOptions, "minVersion" | "checkServerIdentity" | "ca" | "cert" | "key">;
  /** Opens a connection and checks it, before a library gets it. */
  readonly dial: ((url: URL, signal: AbortSignal) => Promise<Socket>) | undefined;
  /** Whether a session ends when its node answers no ping. */
  readonly leavesSilentNodes: boolean;
  /** Adds a listener for the end of each freeze. It returns a function that removes it. */
  readonly onThaw?: (listener: () => void) => () => void;
}

/** Where `connect` of `node:tls` finds the server of a URL. */
export function targetOf(url: URL): { readonly host: string; readonly port: number; readonly servername?: string } {
  const host = url.hostname.replace(/^\[|\]$/g, "");
  return { host, port: Number(url.port || 443), ...(isIP(host) === 0 && { servername: host }) };
}

/** Both libraries take a connection from a callback. */
export function handOver(connection: Promise<Socket>, done: buildConnector.Callback): void {
  connection.then(
    (socket) => done(null, socket),
    (error: Error) => done(error, null),
  );
}
