/** What the client needs from the platform that it runs on. `node/` and `browser/` provide it. */
import type { NamedCaller } from "../call-options.js";
import type { Clock } from "../clock.js";
import type { ClientError, Distrust } from "../errors.js";

export interface Socket {
  send(bytes: Uint8Array): void;
  /** Ends the connection at once. No handler is called after that. */
  close(): void;
}

export interface SocketHandlers {
  /** @param lastCommit - From the head of the node's answer, which browsers do not show. */
  opened(lastCommit?: string): void;
  received(bytes: Uint8Array): void;
  /** Called once, at the end. */
  closed(end: SocketEnd): void;
}

export interface SocketEnd {
  /** The server may still answer a plain request: it has refused to open a WebSocket. */
  readonly isRefusal: boolean;
  readonly cause?: unknown;
}

/**
 * Opens a WebSocket for sessions. The process does not stay alive for it.
 * @param url - It begins with "wss:", or with "ws:" for the origin of the page.
 */
export type OpenSocket = (url: string, handlers: SocketHandlers) => Socket;

/** What differs between Node and browsers. */
export interface Platform {
  readonly openSocket: OpenSocket;
  readonly fetch: Fetch;
  /** Calls back when all events of the current turn of the event loop have been handled. */
  readonly afterTurn: (callback: () => void) => void;
  /** Default: the global timers, which the fake timers of a test would stop. */
  readonly clock?: Clock;
  /**
   * Where the page of this program comes from. Requests may go there without TLS, because anyone
   * who could read them could also change the page.
   */
  readonly pageOrigin?: string | undefined;
  /**
   * Says whether an error means that the client must not use the server. The reason continues a
   * sentence that begins with the server's origin.
   */
  readonly distrust: (error: unknown) => Distrust | undefined;
  /** Whether its connections obey the option `attested`. */
  readonly attests?: boolean;
  /** Only an embedded ledger has this. Its `path` stands in the place of the URLs. */
  readonly folder?: {
    readonly path: string;
    headersFor(caller: NamedCaller): Record<string, string>;
    /** Says in the words of a folder why a request has failed. */
    readonly explain?: (error: ClientError) => ClientError;
  };
  /** Only the client of a setting has this. */
  readonly setting?: {
    headersFor(caller: NamedCaller): Record<string, string>;
    /** Calls back when the process runs again after a freeze. */
    onThaw(listener: () => void): void;
  };
  close(): void;
}

/**
 * The part of `fetch` that the client uses. The global `fetch` and undici's both have this type.
 */
export type Fetch = (url: string, init: FetchInit) => Promise<FetchAnswer>;

export interface FetchInit {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body?: string;
  readonly signal: AbortSignal;
  readonly redirect: "manual";
}

export interface FetchAnswer {
  readonly status: number;
  readonly headers: Iterable<readonly [name: string, value: string]>;
  arrayBuffer(): Promise<ArrayBuffer>;
}
