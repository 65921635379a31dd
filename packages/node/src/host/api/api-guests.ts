/**
 * Decides which connections to the API port are closed when there are too many. Anyone can connect,
 * so a connection on which this node works on a request is never closed. Among the others, the
 * remote host with the most connections loses its oldest one. So a host that floods this node only
 * loses its own connections.
 *
 * Connections that have not sent a whole request yet compete only with each other. However many
 * there are, clients that were served before stay connected.
 *
 * A session can keep a node busy for as long as it likes. So with too many sessions, the host with
 * the most loses one: an idle one, or else its oldest.
 */
import { FairPlaces } from "../../base/fair-places.js";
import type { QueueState } from "../../base/vitals.js";

/** The most connections, if the process may open enough files. Node.js closes further ones. */
export const CONNECTIONS_MAX = 4_096;
/**
 * The number of connections that have not sent a whole request yet. Each costs a file descriptor
 * and, once TLS has begun, about 50 KB.
 */
export const NEWCOMERS_MAX = 512;
/** The number of connections that were served and wait for the next request. */
export const IDLE_MAX = 1_024;
/** The number of unfinished bodies above `SHORT_BODY_BYTES`. With 1 MiB each they use 64 MiB. */
export const LONG_BODIES_MAX = 64;
/** Shorter bodies are not counted. If each waiting connection has one, they use at most 96 MiB. */
export const SHORT_BODY_BYTES = 64 * 1024;

/** The number of sessions. */
export const SESSIONS_MAX = 1_024;
/** The number of sessions whose clients do not read. About 16 MiB can wait for each. */
export const BLOCKED_SESSIONS_MAX = 32;

/** The part of a socket that matters here, with TLS or without. */
export interface Connection {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  once(event: "close", listener: () => void): unknown;
  destroy(): unknown;
}

/** Something that takes up memory for a client, such as a long body that is still arriving. */
export interface Burden {
  readonly remoteAddress: string | undefined;
  /** Called when it has to make room for another one. */
  giveWay(): void;
}

export interface GuestSession extends Burden {
  /** Whether the node works on a call. */
  readonly isBusy: boolean;
}

export class ApiGuests {
  readonly #connectionsMax: number;
  readonly #newcomers: FairPlaces<Connection>;
  readonly #idle: FairPlaces<Connection>;
  readonly #longBodies = new FairPlaces<Burden>(LONG_BODIES_MAX);
  readonly #sessions: FairPlaces<GuestSession>;
  readonly #blocked = new FairPlaces<Burden>(BLOCKED_SESSIONS_MAX);
  /** By remote address and port, because a TLS socket does not know the TCP socket below it. */
  readonly #guests = new Map<string, Connection>();

  /** With fewer connections, the places shrink too. So somebody makes room for a newcomer. */
  constructor(connectionsMax = CONNECTIONS_MAX) {
    const part = (most: number, share: number) => Math.min(most, Math.ceil(connectionsMax * share));
    this.#connectionsMax = connectionsMax;
    this.#newcomers = new FairPlaces(part(NEWCOMERS_MAX, 0.2));
    this.#idle = new FairPlaces(part(IDLE_MAX, 0.3));
    this.#sessions = new FairPlaces<GuestSession>(part(SESSIONS_MAX, 0.4), ({ isBusy }) => isBusy);
  }

  /** @param socket - A new TCP connection. */
  admit(socket: Connection): void {
    const remote = remoteOf(socket);
    this.#guests.set(remote, socket);
    socket.once("close", () => {
      this.#newcomers.leave(socket);
      this.#idle.leave(socket);
      if (this.#guests.get(remote) === socket) this.#guests.delete(remote);
    });
    this.#newcomers.take(socket, socket.remoteAddress)?.destroy();
  }

  /**
   * What an operator can keep from filling up, with fewer clients or more nodes. Strangers fill the
   * other places.
   */
  get queues(): readonly QueueState[] {
    return [
      { name: "connections", length: this.#guests.size, limit: this.#connectionsMax },
      this.#idle.queue("idle_connections"),
      this.#sessions.queue("sessions"),
    ];
  }

  /** Closes all connections, even those that are in use. */
  dismiss(): void {
    for (const socket of this.#guests.values()) socket.destroy();
  }

  /** Call this when a whole request has arrived on a connection. */
  handleRequest(socket: Connection): void {
    const guest = this.#guests.get(remoteOf(socket));
    if (guest === undefined) return;
    this.#newcomers.leave(guest);
    this.#idle.leave(guest);
  }

  /** Call this when the node has finished a request and sends the answer. */
  handleAnswer(socket: Connection): void {
    this.handleRequest(socket); // A request can be refused before all of it has arrived.
    const guest = this.#guests.get(remoteOf(socket));
    if (guest !== undefined) this.#idle.take(guest, guest.remoteAddress)?.destroy();
  }

  /** Call this when a connection has become a session. */
  admitSession(session: GuestSession): void {
    this.#sessions.take(session, session.remoteAddress)?.giveWay();
  }

  /** Call this when a client stops reading from its session, or reads again. */
  noteBlocked(session: GuestSession, isBlocked: boolean): void {
    if (isBlocked) this.#blocked.take(session, session.remoteAddress)?.giveWay();
    else this.#blocked.leave(session);
  }

  /** Call this when a session has ended. */
  leaveSession(session: GuestSession): void {
    this.#sessions.leave(session);
    this.#blocked.leave(session);
    this.#longBodies.leave(session);
  }

  /** Call this when a body has become long. It may cause another long body to be refused. */
  admitBody(body: Burden): void {
    this.#longBodies.take(body, body.remoteAddress)?.giveWay();
  }

  /** Call this when a body is complete, or will never be. */
  leaveBody(body: Burden): void {
    this.#longBodies.leave(body);
  }
}

function remoteOf({ remoteAddress, remotePort }: Connection): string {
  return `${remoteAddress} ${remotePort}`;
}
