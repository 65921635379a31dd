/**
 * One TCP connection: its socket, reader and writer, and what is known about the other end. It
 * decides nothing about peers. It reports to its owner.
 *
 * A socket that this side dialled reads into memory that the reader provides (`onread`). Node.js
 * does not offer that for accepted sockets, so they use 'data' events unless they are adopted.
 */

import { Socket, type SocketConstructorOpts } from "node:net";
import { clearTimeout, setTimeout } from "node:timers";
import { type Address, fieldsOf, type NodeId, remoteNetwork, WireError } from "@sealane/wire";
import { FRAME_CHANNEL, type FrameHead, type FrameType } from "@sealane/wire/messages";
import type { CloseReason, FrameRefusal } from "../transport.js";
import { allocate, plainView } from "./buffers.js";
import { ChunkReader, type FrameSink, SegmentReader } from "./frame-reader.js";
import { FrameWriter } from "./frame-writer.js";
import { decodeLinkFrame, encodeLinkFrame, LINK_PAYLOAD_BYTES } from "./link-frame.js";
import type { TcpSettings } from "./settings.js";

/** Node.js buffers this many bytes in each direction before it applies back-pressure. */
export const SOCKET_BUFFER_BYTES = 1024 * 1024;
/** The operating system checks idle connections too, for peers that do not send link frames. */
export const TCP_KEEPALIVE_MS = 10_000;
/** A peer that sends link frames is gone when nothing has arrived for this many ticks. */
const SILENT_TICKS_MAX = 5;
/**
 * An accepted connection without proof must complete a frame within this many ticks. A dialled
 * connection must receive a byte within the same time, because a proxy may have dropped everything
 * that it has sent.
 */
const UNPROVEN_SILENT_TICKS_MAX = 10;
/**
 * The most key-exchange messages in one tick on an accepted connection without proof. A correct
 * node sends fewer, and each costs the channel some microseconds even if it is refused.
 */
const UNPROVEN_MESSAGES_MAX = 16;

export interface ConnectionOwner {
  readonly settings: Pick<
    TcpSettings,
    "self" | "frameBytesMax" | "unprovenFrameBytesMax" | "dialTimeoutMs" | "closeTimeoutMs" | "linkFrames"
  >;
  /** The memory into which a busy connection reads. Default 1 MiB. */
  readonly segmentBytes?: number;
  /** A connection that this side dialled is established. */
  handleConnected(connection: Connection): void;
  /** A frame has named its sender. @returns false if the owner has closed the connection. */
  handleSender(connection: Connection, sender: NodeId): boolean;
  /** A frame for the frame handler has arrived. */
  handleFrame(connection: Connection, head: FrameHead, payload: Uint8Array): void;
  /** The peer accepts large frames on this connection from now on. */
  handleConfirmed(connection: Connection): void;
  handleRefused(connection: Connection, code: FrameRefusal, message: string): void;
  /** The connection no longer sends or delivers frames. Called once. */
  handleClosed(connection: Connection, reason: CloseReason, cause: unknown): void;
  /** The socket is closed too. Called once, after `handleClosed`. */
  handleGone(connection: Connection): void;
  requestFlush(connection: Connection): void;
}

export class Connection implements FrameSink {
  readonly number: number;
  readonly dialled: boolean;
  /** Empty until a dialled connection is established. */
  remoteNetwork: string;
  /**
   * Who is at the other end. The first frame of an accepted connection says it. It never changes.
   */
  peer: NodeId | undefined;
  readonly #socket: Socket;
  readonly #owner: ConnectionOwner;
  readonly #writer: FrameWriter;
  #state: "connecting" | "open" | "closed";
  #authentic = false;
  #confirmed = false;
  #peerSendsLinkFrames = false;
  /** The last error of the socket. */
  #cause: unknown;
  /** Limits the time to connect, and later the time to close. */
  #deadline: NodeJS.Timeout | undefined;
  /** What has happened since the last tick. */
  #sinceTick = { wrote: false, frames: 0, messages: 0 };
  #bytesReadAtTick = 0;
  /** Ticks in a row without a byte, and without a complete frame. */
  #silentTicks = 0;
  #framelessTicks = 0;

  static dial(number: number, peer: NodeId | undefined, { host, port }: Address, owner: ConnectionOwner): Connection {
    const connection = Connection.#withSegments(
      owner,
      { noDelay: true, keepAlive: true, keepAliveInitialDelay: TCP_KEEPALIVE_MS },
      (socket) => new Connection(socket, number, peer, true, owner),
    );
    // `connect` comes last, because it already asks the reader for a buffer.
    connection.#socket.connect({ host, port });
    return connection;
  }

  /**
   * Like `accept`, but reads as cheaply as a dialled connection. For that it moves the socket's
   * handle to a new socket, which Node.js does not document. Other runtimes get `accept`.
   * @param socket - From a server with `pauseOnConnect`. The caller must not use it again.
   */
  static adopt(number: number, socket: Socket, owner: ConnectionOwner): Connection {
    const handle: SocketConstructorOpts["handle"] = Reflect.get(socket, "_handle");
    const isNode = process.versions.bun === undefined && process.versions.deno === undefined;
    if (!isNode || typeof fieldsOf(handle).useUserBuffer !== "function") {
      return Connection.accept(number, socket.resume(), owner);
    }
    Reflect.set(socket, "_handle", null);
    socket.destroy();
    return Connection.#withSegments(owner, { handle }, (own) => new Connection(own, number, undefined, false, owner));
  }

  static #withSegments(
    owner: ConnectionOwner,
    more: SocketConstructorOpts,
    make: (socket: Socket) => Connection,
  ): Connection {
    // A socket with a handle asks for a buffer at once, but no bytes arrive before the next turn.
    const sink: FrameSink = {
      get frameBytesMax() {
        return connection.frameBytesMax;
      },
      handleFrame: (head, payload) => connection.handleFrame(head, payload),
    };
    const reader = new SegmentReader(sink, allocate, owner.segmentBytes);
    // The types of node:net do not declare `highWaterMark`, but the constructor takes it.
    const options: SocketConstructorOpts & { readonly highWaterMark: number } = {
      ...more,
      highWaterMark: SOCKET_BUFFER_BYTES,
      onread: {
        buffer: () => reader.nextBuffer(),
        callback: (bytes) => connection.#read(() => reader.received(bytes)),
      },
    };
    const connection = make(new Socket(options));
    return connection;
  }

  static accept(number: number, socket: Socket, owner: ConnectionOwner): Connection {
    const connection = new Connection(socket, number, undefined, false, owner);
    const reader = new ChunkReader(connection, allocate);
    socket.on("data", (chunk: Buffer) => connection.#read(() => reader.push(plainView(chunk))));
    return connection;
  }

  private constructor(
    socket: Socket,
    number: number,
    peer: NodeId | undefined,
    dialled: boolean,
    owner: ConnectionOwner,
  ) {
    this.#socket = socket;
    this.number = number;
    this.peer = peer;
    this.dialled = dialled;
    this.remoteNetwork = remoteNetwork(socket.remoteAddress ?? "");
    this.#state = dialled ? "connecting" : "open";
    this.#owner = owner;
    this.#writer = new FrameWriter(socket, owner.settings.self, () => owner.requestFlush(this));
    // Without a listener, an error of the socket would end the process.
    socket.on("error", (error) => {
      this.#cause = error;
    });
    socket.on("drain", () => this.#writer.flush());
    socket.on("end", () => this.close("ended"));
    socket.on("close", () => this.#handleGone());
    if (dialled) {
      socket.on("connect", () => this.#handleConnected());
      this.#deadline = setTimeout(() => this.destroy("dial-timeout"), owner.settings.dialTimeoutMs);
    }
  }

  /** Whether frames can be sent. */
  get connected(): boolean {
    return this.#state === "open";
  }

  get closed(): boolean {
    return this.#state === "closed";
  }

  /** Whether a frame on this connection was proven to come from the peer. */
  get authentic(): boolean {
    return this.#authentic;
  }

  /** Whether the peer has confirmed that our frames are authentic. Then it accepts large ones. */
  get confirmed(): boolean {
    return this.#confirmed;
  }

  get bytesRead(): number {
    return this.#socket.bytesRead;
  }

  get bufferedBytes(): number {
    return this.#writer.bufferedBytes;
  }

  get frameBytesMax(): number {
    const { frameBytesMax, unprovenFrameBytesMax } = this.#owner.settings;
    return this.#authentic ? frameBytesMax : unprovenFrameBytesMax;
  }

  send(type: FrameType, parts: readonly Uint8Array[], payloadBytes: number): void {
    this.#sinceTick.wrote = true;
    this.#writer.add(type, parts, payloadBytes);
  }

  /** Tells the peer who this is, and whether this end accepts large frames. */
  sendLinkFrame(): void {
    if (!this.#owner.settings.linkFrames || !this.connected) return;
    this.send(FRAME_CHANNEL, [encodeLinkFrame({ confirms: this.#authentic })], LINK_PAYLOAD_BYTES);
  }

  flush(): void {
    if (this.connected) this.#writer.flush();
  }

  /** Accepts large frames from now on, and tells the peer. */
  setAuthentic(): void {
    this.#authentic = true;
    this.sendLinkFrame();
  }

  /**
   * Called every `keepaliveMs`. Closes the connection if the other end is silent for too long. It
   * counts ticks and not time, so a process that was suspended does not blame its peers.
   */
  handleTick(): void {
    if (!this.connected) return;
    const { bytesRead } = this.#socket;
    const { wrote, frames } = this.#sinceTick;
    this.#silentTicks = bytesRead === this.#bytesReadAtTick ? this.#silentTicks + 1 : 0;
    this.#framelessTicks = frames > 0 ? 0 : this.#framelessTicks + 1;
    this.#bytesReadAtTick = bytesRead;
    this.#sinceTick = { wrote: false, frames: 0, messages: 0 };
    if (
      (this.#peerSendsLinkFrames && this.#silentTicks >= SILENT_TICKS_MAX) ||
      (this.dialled && this.#silentTicks >= UNPROVEN_SILENT_TICKS_MAX) ||
      (this.#isUnproven && this.#framelessTicks >= UNPROVEN_SILENT_TICKS_MAX)
    ) {
      this.destroy("silent");
      return;
    }
    // The accepting side waits until it knows that the peer understands link frames.
    if (!wrote && (this.dialled || this.#peerSendsLinkFrames)) this.sendLinkFrame();
  }

  /**
   * Closes the connection after the queued frames have left. Frames that still arrive are dropped.
   */
  close(reason: CloseReason, cause?: unknown): void {
    if (this.closed) return;
    if (this.#state === "connecting") {
      this.destroy(reason, cause);
      return;
    }
    this.#writer.flushAll();
    this.#finish(reason, cause);
    this.#socket.end();
    this.#deadline = setTimeout(() => this.#socket.destroy(), this.#owner.settings.closeTimeoutMs);
  }

  /** Closes the connection at once. */
  destroy(reason: CloseReason, cause?: unknown): void {
    this.#finish(reason, cause);
    this.#socket.destroy();
  }

  /** Called by the reader. */
  handleFrame(head: FrameHead, payload: Uint8Array): boolean {
    this.#sinceTick.frames++;
    if (head.type === FRAME_CHANNEL && ++this.#sinceTick.messages > UNPROVEN_MESSAGES_MAX && this.#isUnproven) {
      this.destroy("flooding");
      return false;
    }
    if (!this.#owner.handleSender(this, head.sender)) return false;
    const link = decodeLinkFrame(head.type, payload);
    if (link === undefined) this.#owner.handleFrame(this, head, payload);
    else this.#handleLinkFrame(link.confirms);
    return !this.closed;
  }

  get #isUnproven(): boolean {
    return !this.dialled && !this.#authentic;
  }

  #handleLinkFrame(confirms: boolean): void {
    this.#peerSendsLinkFrames = true;
    if (!confirms || this.#confirmed) return;
    this.#confirmed = true;
    this.#owner.handleConfirmed(this);
  }

  #handleConnected(): void {
    if (this.closed) return;
    clearTimeout(this.#deadline);
    this.#state = "open";
    this.remoteNetwork = remoteNetwork(this.#socket.remoteAddress ?? "");
    this.#owner.handleConnected(this);
  }

  /** Runs a reader. @returns true, which tells `onread` to continue. */
  #read(read: () => void): boolean {
    if (this.closed) return true; // reads only to notice the end of the stream
    try {
      read();
    } catch (error) {
      // Any other error is a bug, because the owner catches the errors of frame handlers.
      if (!(error instanceof WireError)) throw error;
      this.#owner.handleRefused(this, refusalOf(error), error.message);
      this.destroy("frame-refused");
    }
    return true;
  }

  #handleGone(): void {
    if (this.#state === "connecting") this.#finish("dial-failed", this.#cause);
    else this.#finish(this.#cause === undefined ? "ended" : "failed", this.#cause);
    clearTimeout(this.#deadline);
    this.#owner.handleGone(this);
  }

  #finish(reason: CloseReason, cause: unknown): void {
    if (this.closed) return;
    this.#state = "closed";
    clearTimeout(this.#deadline);
    this.#owner.handleClosed(this, reason, cause);
  }
}

function refusalOf({ code }: WireError): FrameRefusal {
  return code === "too-large" || code === "truncated" || code === "unknown-kind" ? code : "malformed";
}
