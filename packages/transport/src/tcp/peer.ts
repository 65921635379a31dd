/** One peer: the connections to it, the frames that wait for one, and which connection to use. */
import { type Address, concatBytes, type NodeId } from "@sealane/wire";
import { FRAME_HEADER_BYTES, type FrameType } from "@sealane/wire/messages";
import type { CloseReason, DropCounts, LinkState } from "../transport.js";
import type { Connection } from "./connection.js";
import { Dialler, type PeerHost } from "./dialler.js";
import { chooseConnection, PROBATION_TICKS } from "./route.js";

/**
 * The most bytes that wait for a first connection. It has room for a handshake and some heartbeats.
 * Older messages would be useless to consensus anyway.
 */
const WAITING_BYTES_MAX = 1024 * 1024;
/**
 * When a peer's address refuses connections, the peer counts as down only if the connection that it
 * made ends within this many ticks. If that connection lasts longer, the peer is running, and only
 * the route to its address is broken.
 */
const REFUSAL_TICKS = 2;

interface WaitingFrame {
  readonly type: FrameType;
  readonly payload: Uint8Array;
}

export class Peer {
  readonly id: NodeId;
  readonly #host: PeerHost;
  /** The connection that this side makes. */
  readonly #dialler: Dialler;
  /** The connection that the peer made, proven to be the peer's. */
  #accepted: Connection | undefined;
  /**
   * Connections that claim to be from this peer, without proof. The one that sent a frame last is
   * at the end. The lobby limits their number.
   */
  #claimed: Connection[] = [];
  /** Ticks since a connection was dialled, was established, or was proven. */
  #settledTicks = 0;
  /** For how many more ticks a refusal at the peer's address counts. */
  #refusalTicks = 0;
  #waiting: WaitingFrame[] = [];
  /** Invariant: the size of all frames in `#waiting`. */
  #waitingBytes = 0;
  #framesSent = 0;
  #framesReceived = 0;
  readonly #dropped = { bufferFull: 0, noPath: 0, tooLarge: 0 };

  constructor(id: NodeId, host: PeerHost) {
    this.id = id;
    this.#host = host;
    this.#dialler = new Dialler(id, host, () => {
      this.#settledTicks = 0;
    });
  }

  /** Whether this peer has neither an address nor a connection, so it can be forgotten. */
  get idle(): boolean {
    return this.#dialler.address === undefined && this.#connections.length === 0;
  }

  get state(): LinkState {
    const next = this.#choose(false);
    return {
      peer: this.id,
      address: this.#dialler.address,
      dialled: this.#dialler.state,
      accepted: this.#accepted !== undefined ? "authentic" : this.#claimed.length > 0 ? "claimed" : "none",
      sendsOn: next === undefined ? "none" : next.dialled ? "dialled" : "accepted",
      carriesLarge: this.#choose(true) !== undefined,
      bufferedBytes: this.#bufferedBytes,
      framesSent: this.#framesSent,
      framesReceived: this.#framesReceived,
      dropped: { ...this.#dropped },
    };
  }

  send(type: FrameType, parts: readonly Uint8Array[]): boolean {
    let payloadBytes = 0;
    for (const part of parts) payloadBytes += part.length;
    const frameBytes = FRAME_HEADER_BYTES + payloadBytes;
    const { frameBytesMax, unprovenFrameBytesMax, bufferBytesMax } = this.#host.settings;
    const large = frameBytes > unprovenFrameBytesMax;
    const connection = frameBytes > frameBytesMax ? undefined : this.#choose(large);
    if (connection === undefined) return large ? this.#drop("tooLarge") : this.#wait(type, parts, frameBytes);
    const buffered = this.#bufferedBytes;
    if (buffered > 0 && buffered + frameBytes > bufferBytesMax) return this.#drop("bufferFull");
    this.#sendOn(connection, type, parts, payloadBytes);
    return true;
  }

  setAddress(address: Address): void {
    this.#dialler.setAddress(address);
  }

  /** Forgets the address and closes all connections. */
  remove(reason: CloseReason): void {
    this.#refusalTicks = 0;
    this.#dialler.stop(reason);
    this.#dropWaiting();
    for (const connection of this.#connections) connection.close(reason);
  }

  /** A connection from outside claims to be from this peer. */
  addClaimed(connection: Connection): void {
    this.#claimed.push(connection);
  }

  /** A frame for the frame handler has arrived. */
  handleReceived(connection: Connection): void {
    this.#framesReceived++;
    if (this.#claimed.length > 1 && this.#claimed.at(-1) !== connection && this.#claimed.includes(connection)) {
      this.#claimed = [...this.#claimed.filter((other) => other !== connection), connection];
    }
  }

  /** Whether this side reaches the peer in this network. */
  isFrom(network: string): boolean {
    return this.#dialler.isFrom(network);
  }

  handleConnected(network: string): void {
    this.#dialler.handleConnected(network);
    this.#refusalTicks = 0;
    this.#settledTicks = 0;
  }

  /** A connection has delivered its first authentic frame. It replaces an older one of the peer. */
  handleAuthentic(connection: Connection): void {
    if (!connection.dialled) {
      this.#claimed = this.#claimed.filter((other) => other !== connection);
      const replaced = this.#accepted;
      this.#accepted = connection;
      this.#settledTicks = 0;
      replaced?.close("replaced");
    }
    this.#dialler.handleAlive();
  }

  handleTick(): void {
    this.#settledTicks++;
    if (this.#refusalTicks > 0) this.#refusalTicks--;
    this.sendWaiting();
  }

  /** One of this peer's connections has ended. */
  handleClosed(connection: Connection, cause: unknown): void {
    if (this.#accepted === connection) this.#accepted = undefined;
    this.#claimed = this.#claimed.filter((other) => other !== connection);
    if (this.#dialler.connection === connection) {
      const outcome = this.#dialler.handleClosed(cause);
      if (outcome !== "ended") this.#dropWaiting();
      if (outcome === "stopped-listening") this.#refusalTicks = REFUSAL_TICKS;
    }
    if (this.#refusalTicks === 0 || this.#accepted !== undefined) return;
    this.#refusalTicks = 0;
    this.#host.notifyDown(this.id);
  }

  /** Sends the frames that waited for a connection. @returns whether there were any. */
  sendWaiting(): boolean {
    const connection = this.#choose(false);
    if (connection === undefined || this.#waiting.length === 0) return false;
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#waitingBytes = 0;
    for (const { type, payload } of waiting) this.#sendOn(connection, type, [payload], payload.length);
    return true;
  }

  get #connections(): readonly Connection[] {
    return [this.#dialler.connection, this.#accepted, ...this.#claimed].filter((each) => each !== undefined);
  }

  get #bufferedBytes(): number {
    // This runs for every frame, so it does not build a list of all connections.
    let bytes = this.#waitingBytes + (this.#accepted?.bufferedBytes ?? 0);
    bytes += this.#dialler.connection?.bufferedBytes ?? 0;
    for (const connection of this.#claimed) bytes += connection.bufferedBytes;
    return bytes;
  }

  #choose(large: boolean): Connection | undefined {
    const { connection } = this.#dialler;
    const dialled = connection?.connected ? connection : undefined;
    const probationOver = this.#settledTicks >= PROBATION_TICKS;
    const isDialling = connection !== undefined && dialled === undefined;
    const claimed = isDialling && !probationOver ? undefined : this.#likeliestClaimed();
    return chooseConnection({ accepted: this.#accepted, dialled, claimed, probationOver }, large);
  }

  #likeliestClaimed(): Connection | undefined {
    return this.#claimed.findLast(({ remoteNetwork }) => this.isFrom(remoteNetwork)) ?? this.#claimed.at(-1);
  }

  #sendOn(connection: Connection, type: FrameType, parts: readonly Uint8Array[], payloadBytes: number): void {
    connection.send(type, parts, payloadBytes);
    this.#framesSent++;
  }

  #wait(type: FrameType, parts: readonly Uint8Array[], frameBytes: number): boolean {
    if (this.#dialler.address === undefined) return this.#drop("noPath");
    const bytesMax = Math.min(this.#host.settings.bufferBytesMax, WAITING_BYTES_MAX);
    if (this.#waitingBytes > 0 && this.#waitingBytes + frameBytes > bytesMax) return this.#drop("bufferFull");
    // Copied, because the caller may reuse small parts.
    this.#waiting.push({ type, payload: concatBytes(...parts) });
    this.#waitingBytes += frameBytes;
    return true;
  }

  #drop(cause: keyof DropCounts): false {
    this.#dropped[cause]++;
    return false;
  }

  #dropWaiting(): void {
    this.#dropped.noPath += this.#waiting.length;
    this.#waiting = [];
    this.#waitingBytes = 0;
  }
}
