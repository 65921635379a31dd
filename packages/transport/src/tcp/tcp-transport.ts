/**
 * Sends frames between nodes over plain TCP. It accepts connections, and it keeps one connection to
 * each peer whose address is known. `route.ts` decides which of the connections to a peer is used.
 * The id in a frame is only a claim, until the frame handler has proven it.
 */

import { createServer, type Server, type Socket } from "node:net";
import { clearInterval, setInterval } from "node:timers";
import { type Address, type NodeId, parseAddress } from "@sealane/wire";
import type { FrameHead, FrameType } from "@sealane/wire/messages";
import { TransportError } from "../errors.js";
import type { CloseReason, FrameRefusal, FrameVerdict, LinkEvent, LinkState, Transport } from "../transport.js";
import { Connection, SOCKET_BUFFER_BYTES, TCP_KEEPALIVE_MS } from "./connection.js";
import type { PeerHost } from "./dialler.js";
import { listen } from "./listen.js";
import { Lobby } from "./lobby.js";
import { Peer } from "./peer.js";
import { type TcpOptions, type TcpSettings, tcpSettings } from "./settings.js";

export interface TcpTransport extends Transport {
  /** Where it listens. If the options say port 0, this has the port that the system chose. */
  readonly address: Address;
}

/**
 * Starts a transport. The promise resolves when it listens.
 * @throws {TransportError} `address-in-use`, `address-denied`, `bad-address` or `listen-failed`, as
 * a rejection.
 * @throws {RangeError} for an option that is not positive, as a rejection.
 * @example
 * const transport = await tcp({ self, listen: { host: "127.0.0.1", port: 0 }, onFrame: () => "unproven" });
 * transport.setPeer(peer, "127.0.0.1:7001");
 * transport.send(peer, FRAME_CONSENSUS, [payload]);
 */
export async function tcp(options: TcpOptions): Promise<TcpTransport> {
  const settings = tcpSettings(options);
  const server = createServer({
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: TCP_KEEPALIVE_MS,
    highWaterMark: SOCKET_BUFFER_BYTES,
  });
  const address = await listen(server, options.listen);
  return new Links(server, address, settings);
}

/** All connections of one transport. */
class Links implements TcpTransport, PeerHost {
  readonly address: Address;
  readonly settings: TcpSettings;
  readonly #server: Server;
  /** Every peer with an address or a connection. */
  readonly #peers = new Map<NodeId, Peer>();
  /** Every connection whose socket still exists. */
  readonly #connections = new Set<Connection>();
  readonly #lobby: Lobby<Connection>;
  readonly #tick: NodeJS.Timeout;
  readonly #toFlush = new Set<Connection>();
  #lastNumber = 0;
  #closing: Promise<void> | undefined;
  /** Called when the last socket is gone. */
  #whenGone: (() => void) | undefined;

  constructor(server: Server, address: Address, settings: TcpSettings) {
    this.address = address;
    this.settings = settings;
    this.#server = server;
    this.#lobby = new Lobby(settings.unprovenConnections, (network) =>
      [...this.#peers.values()].some((peer) => peer.isFrom(network)),
    );
    this.#tick = setInterval(() => this.#handleTick(), settings.tickMs);
    server.on("connection", (socket) => this.#handleAccepted(socket));
    server.on("error", (cause) => this.notify({ type: "accept-failed", cause }));
  }

  send(to: NodeId, type: FrameType, parts: readonly Uint8Array[]): boolean {
    if (this.#closing !== undefined) return false;
    return this.#peers.get(to)?.send(type, parts) ?? false;
  }

  setPeer(id: NodeId, address: string | undefined): void {
    const parsed = address === undefined ? undefined : parsePeerAddress(address);
    if (this.#closing !== undefined || id === this.settings.self) return;
    if (parsed !== undefined) {
      this.#peer(id).setAddress(parsed);
      return;
    }
    this.#peers.get(id)?.remove("removed");
    this.#forgetIfIdle(id);
  }

  peers(): readonly LinkState[] {
    return [...this.#peers.values()].map((peer) => peer.state);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    clearInterval(this.#tick);
    const serverClosed = new Promise<void>((resolve) => {
      this.#server.close(() => resolve());
    });
    for (const peer of [...this.#peers.values()]) peer.remove("closing");
    for (const connection of [...this.#connections]) connection.close("closing");
    if (this.#connections.size > 0) {
      await new Promise<void>((resolve) => {
        this.#whenGone = resolve;
      });
    }
    await serverClosed;
  }

  #handleAccepted(socket: Socket): void {
    const connection = Connection.accept(this.nextNumber(), socket, this);
    this.register(connection);
    if (this.#closing !== undefined) {
      connection.destroy("closing");
      return;
    }
    const remote = `${socket.remoteAddress ?? ""}:${socket.remotePort ?? 0}`;
    this.notify({ type: "accepted", connection: connection.number, remote });
    this.#lobby.admit(connection)?.destroy("crowded-out");
  }

  #handleTick(): void {
    for (const peer of this.#peers.values()) peer.handleTick();
    for (const connection of this.#connections) connection.handleTick();
  }

  #peer(id: NodeId): Peer {
    let peer = this.#peers.get(id);
    if (peer === undefined) {
      peer = new Peer(id, this);
      this.#peers.set(id, peer);
    }
    return peer;
  }

  /** Strangers can claim any number of ids, so an id without address or connection is forgotten. */
  #forgetIfIdle(id: NodeId): void {
    if (this.#peers.get(id)?.idle) this.#peers.delete(id);
  }

  // The methods below are for peers and connections. Users see only `TcpTransport`.

  nextNumber(): number {
    return ++this.#lastNumber;
  }

  register(connection: Connection): void {
    this.#connections.add(connection);
  }

  handleConnected(connection: Connection): void {
    const { peer: id, number } = connection;
    const peer = id === undefined ? undefined : this.#peers.get(id);
    if (id === undefined || peer === undefined) return; // removed while the socket connected
    peer.handleConnected(connection.remoteNetwork);
    this.notify({ type: "connected", peer: id, connection: number });
    // The first frame tells the peer who this node is. If no frame is waiting, send a link frame.
    if (!peer.sendWaiting()) connection.sendLinkFrame();
  }

  /** The first frame of a connection says who sends on it. Later frames must say the same. */
  handleSender(connection: Connection, sender: NodeId): boolean {
    if (connection.peer === sender) return true;
    if (connection.peer !== undefined || sender === this.settings.self) {
      connection.destroy("sender-mismatch");
      return false;
    }
    connection.peer = sender;
    const peer = this.#peer(sender);
    peer.addClaimed(connection);
    this.notify({ type: "claimed", peer: sender, connection: connection.number });
    this.#lobby.claimed(connection)?.destroy("crowded-out");
    peer.sendWaiting();
    return !connection.closed;
  }

  handleFrame(connection: Connection, { sender, type }: FrameHead, payload: Uint8Array): void {
    const peer = this.#peer(sender);
    peer.handleReceived(connection);
    const { remoteNetwork } = connection;
    const isKnown = connection.authentic || connection.dialled || peer.isFrom(remoteNetwork);
    let verdict: FrameVerdict;
    try {
      verdict = this.settings.onFrame({ from: sender, type, payload, stranger: isKnown ? undefined : remoteNetwork });
    } catch (error) {
      connection.destroy("handler-failed", error);
      queueMicrotask(() => this.settings.onError(error));
      return;
    }
    if (verdict === "unproven" || connection.authentic || connection.closed) return;
    if (verdict === "forged") {
      connection.destroy("forged");
      return;
    }
    this.#lobby.leave(connection);
    connection.setAuthentic();
    peer.handleAuthentic(connection);
    const { number, dialled } = connection;
    this.notify({ type: "authenticated", peer: sender, connection: number, dialled });
  }

  handleConfirmed({ peer, number, dialled }: Connection): void {
    if (peer !== undefined) this.notify({ type: "confirmed", peer, connection: number, dialled });
  }

  handleRefused({ peer, number }: Connection, code: FrameRefusal, message: string): void {
    this.notify({ type: "frame-refused", peer, connection: number, code, message });
  }

  handleClosed(connection: Connection, reason: CloseReason, cause: unknown): void {
    const { peer, number, dialled } = connection;
    this.#lobby.leave(connection);
    this.#toFlush.delete(connection);
    if (peer !== undefined) {
      this.#peers.get(peer)?.handleClosed(connection, cause);
      this.#forgetIfIdle(peer);
    }
    const event = { type: "closed", peer, connection: number, dialled, reason } as const;
    this.notify(cause === undefined ? event : { ...event, cause });
  }

  handleGone(connection: Connection): void {
    this.#connections.delete(connection);
    if (this.#connections.size === 0) this.#whenGone?.();
  }

  /**
   * Flushes the connection once, when the current callback of the event loop has ended. A node
   * sends everything of a turn in one callback. `setImmediate` would wait for the next round of the
   * loop.
   */
  requestFlush(connection: Connection): void {
    if (this.#toFlush.size === 0) {
      process.nextTick(() => {
        const connections = [...this.#toFlush];
        this.#toFlush.clear();
        for (const each of connections) each.flush();
      });
    }
    this.#toFlush.add(connection);
  }

  /**
   * The handler runs later, when the peer is fully closed. So it may throw, or call the transport.
   */
  notifyDown(peer: NodeId): void {
    queueMicrotask(() => {
      if (this.#closing === undefined) this.settings.onPeerDown?.(peer);
    });
  }

  /**
   * An error in `onLink` must not stop the transport, so it is thrown later, where nobody catches
   * it.
   */
  notify(event: LinkEvent): void {
    try {
      this.settings.onLink(event);
    } catch (error) {
      queueMicrotask(() => {
        throw error;
      });
    }
  }
}

function parsePeerAddress(address: string): Address {
  try {
    return parseAddress(address);
  } catch (cause) {
    const message = `the address ${JSON.stringify(address)} of a peer does not have the form "host:port"`;
    throw new TransportError("bad-address", message, { cause });
  }
}

/** @deprecated Call `tcp`. As a value, this name only serves `instanceof`. */
export const TcpTransport: abstract new (...parts: never) => TcpTransport = Links;
