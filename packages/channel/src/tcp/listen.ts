/** The end of connections that listens. It also keeps strangers within their budget. */
import { createServer, type Server, type Socket } from "node:net";
import { TransportError } from "@sealane/transport";
import { Lobby, listen as listenAt } from "@sealane/transport/sockets";
import { hex } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { Strangers } from "../exchange/strangers.js";
import type { Connection } from "./connection.js";
import { ConnectionError, interrupted } from "./errors.js";
import type { Frame } from "./frames.js";
import { Link } from "./link.js";
import { refusalOf } from "./link-errors.js";
import type { Trusted } from "./peer.js";
import { Session } from "./session.js";
import { type ConnectionOptions, OF_CONNECTION, readSettings, type Settings, wholeNumber } from "./settings.js";

/** How many sockets may wait for their proof. A new one takes the place of an old one. */
const LOBBY = { total: 256, perNetwork: 64, perPeer: 256 };
/** How many key exchanges may end without a connection. Each costs some milliseconds. */
const EXCHANGES = { perSecond: 40, burst: 256 };
const EXCHANGES_PER_ADDRESS = { perSecond: 10, burst: 64 };

export interface ListenOptions extends ConnectionOptions {
  /** The names that may connect. Default: anyone with a certificate from the authority. */
  readonly peer?: string | readonly string[] | undefined;
  /** How many connections may exist at once. Default 1,024. */
  readonly connectionsMax?: number | undefined;
  /** Gets what a handler throws. Default: a warning of the process. */
  readonly onError?: ((error: unknown, connection: Connection) => void) | undefined;
}

export interface Listener {
  readonly host: string;
  /** The port that it listens on, also if the option was 0. */
  readonly port: number;
  /**
   * Accepts no new connection, closes each one that exists, and then frees the port.
   * @throws {ConnectionError} if a message may not have arrived. The port is free then too.
   */
  close(): Promise<void>;
}

type Handler = (connection: Connection) => unknown;

const KNOWN: Known<ListenOptions> = { ...OF_CONNECTION, peer: ANY, connectionsMax: ANY, onError: ANY };

/**
 * Waits for programs that call `connect`.
 * @param handler - Called once for each connection, and not again after a reconnection. If it
 * throws, the connection is aborted. If it returns, the connection stays open.
 * @throws {ConnectionError} `bad-credentials`, `cannot-listen`.
 * @example
 * await listen({ port: 7000, credentials: "server.pem" }, async (connection) => {
 *   for await (const message of connection) await connection.send(message.data);
 * });
 */
export async function listen(options: ListenOptions, handler: Handler): Promise<Listener> {
  checkOptions("listen", options, KNOWN);
  if (typeof handler !== "function") throw new TypeError("Give `listen` a function that handles each connection.");
  const port = wholeNumber("port", options.port, 0, 0xffff);
  const connectionsMax = wholeNumber("connectionsMax", options.connectionsMax ?? 1024);
  const settings = await readSettings(options);
  const { onError = warn } = options;
  const server = createServer({ noDelay: true, pauseOnConnect: true });
  const acceptor = new Acceptor(server, settings, connectionsMax, async (connection) => {
    try {
      await handler(connection);
    } catch (error) {
      connection.abort();
      onError(error, connection);
    }
  });
  try {
    const address = await listenAt(server, { host: settings.host, port });
    // For example, the process has no descriptor left for a new socket. The server continues.
    server.on("error", warn);
    return { ...address, close: () => acceptor.close() };
  } catch (cause) {
    settings.keeper.stop();
    if (!(cause instanceof TransportError)) throw cause;
    throw new ConnectionError("cannot-listen", `${cause.message}. Check \`host\` and \`port\`.`, { cause });
  }
}

function warn(error: unknown): void {
  process.emitWarning(error instanceof Error ? error : String(error));
}

class Acceptor {
  readonly #server: Server;
  readonly #settings: Settings;
  readonly #connectionsMax: number;
  readonly #handler: Handler;
  /** By the id that the peer chose. Only a peer with the same name can resume a connection. */
  readonly #sessions = new Map<string, Session>();
  /** Connections whose peer has refused a certificate, with the address from which it did. */
  readonly #refused = new Map<Session, string | undefined>();
  readonly #visitors = new Set<Link>();
  readonly #lobby = new Lobby<Link>(LOBBY, () => false);
  readonly #strangers = new Strangers(EXCHANGES.perSecond, EXCHANGES.burst, EXCHANGES_PER_ADDRESS);
  #closing: Promise<void> | undefined;

  constructor(server: Server, settings: Settings, connectionsMax: number, handler: Handler) {
    this.#server = server;
    this.#settings = settings;
    this.#connectionsMax = connectionsMax;
    this.#handler = handler;
    server.on("connection", (socket) => this.#accept(socket));
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    // The port stays open until then, because a broken connection needs it to come back.
    const results = await Promise.allSettled([...this.#sessions.values()].map((session) => session.close()));
    for (const link of this.#visitors) link.destroy();
    this.#settings.keeper.stop();
    await new Promise((resolve) => this.#server.close(resolve));
    for (const result of results) {
      if (result.status === "fulfilled") continue;
      const error: unknown = result.reason;
      if (!(error instanceof ConnectionError) || error.unconfirmed > 0) throw error;
    }
  }

  #accept(socket: Socket): void {
    const mayGreet = (): boolean => this.#strangers.take(link.remoteNetwork, performance.now());
    // A link must choose this program's certificate before the first frame, when it knows only the
    // peer's address.
    const address = socket.remoteAddress;
    const [waiting] = [...this.#refused].find(([{ fallback }, from]) => from === address && fallback.identity) ?? [];
    const link: Link = new Link(this.#settings, { socket, mayGreet }, waiting?.fallback.identity, {
      handleFrame: (frame, _, other) => this.#handleHello(link, frame, other),
      handleDown: (error) => {
        if (error.code === "refused") this.#handleRefusal(link, address, error);
        this.#turnAway(link, error);
      },
    });
    this.#visitors.add(link);
    const surplus = this.#lobby.admit(link);
    surplus?.destroy();
    if (surplus !== undefined) this.#turnAway(surplus, refusalOf("busy"));
  }

  #handleRefusal(link: Link, address: string | undefined, error: ConnectionError): void {
    const { claimed } = link;
    for (const session of this.#sessions.values()) {
      if (claimed === undefined || !session.isWith(claimed)) continue;
      session.noteRefusal(link, error);
      if (session.fallback.identity !== undefined) this.#refused.set(session, address);
    }
  }

  #handleHello(link: Link, hello: Frame, other: Trusted): void {
    if (hello.kind !== "hello") throw interrupted("the other program has sent no hello");
    const key = hex(hello.id);
    const found = this.#sessions.get(key);
    const known = found?.isWith(other) ? found : undefined;
    if (found !== known && !hello.isResumed) throw interrupted("it has chosen the id of another connection");
    const isFull = this.#sessions.size >= this.#connectionsMax || this.#closing !== undefined;
    if (known === undefined && (hello.isResumed || isFull)) {
      const status = hello.isResumed ? "unknown" : "busy";
      link.send({ kind: "welcome", status, received: 0, taken: 0, tickMs: link.tickMs });
      link.close();
      this.#turnAway(
        link,
        hello.isResumed ? interrupted("it asks for a connection that has ended") : refusalOf("busy"),
      );
      return;
    }
    const handleEnded = (): void => {
      this.#sessions.delete(key);
      this.#refused.delete(session);
    };
    const owner = { handleInterrupted: () => undefined, handleEnded };
    const session: Session = known ?? new Session(this.#settings, other.peer, owner);
    if (!session.canResume(hello)) throw interrupted("its hello is out of date");
    this.#leave(link);
    this.#strangers.giveBack(link.remoteNetwork);
    this.#sessions.set(key, session);
    link.send({ kind: "welcome", status: "accepted", ...session.progress, tickMs: link.tickMs });
    this.#refused.delete(session);
    session.attach(link, other, hello);
    if (known === undefined) queueMicrotask(() => this.#handler(session));
  }

  #turnAway(link: Link, error: ConnectionError): void {
    this.#leave(link);
    this.#settings.notify({ type: "turned-away", address: link.remoteNetwork, error });
  }

  #leave(link: Link): void {
    this.#visitors.delete(link);
    this.#lobby.leave(link);
  }
}
