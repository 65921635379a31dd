/**
 * One TCP connection with keys of its own (docs/spec/connection.md §2 and §3). It greets, checks
 * the peer's certificate, and runs a `Channel`. Its owner gets authentic frames in order and
 * without a gap. Anything else ends the link, and the owner may make a new one.
 */
import type { Socket } from "node:net";
import { type ConnectionOwner, Connection as FrameSocket } from "@sealane/transport/sockets";
import { type Address, type NodeId, utf8, WireError } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";
import { FRAME_CHANNEL, FRAME_FORWARDED, type FrameHead } from "@sealane/wire/messages";
import type { ChannelEnd } from "../channel-end.js";
import { verifyBulk } from "./bulk.js";
import { ConnectionError, interrupted } from "./errors.js";
import {
  decodeFrame,
  decodeOpening,
  encodeFrame,
  encodeOpening,
  type Frame,
  MESSAGE_BYTES_MAX,
  PIECE_BYTES,
  VERSION,
  WINDOW_BYTES,
} from "./frames.js";
import type { Identity } from "./identity.js";
import { changedBytes, codeOf, notPostQuantum, otherProtocol, refusalOf } from "./link-errors.js";
import { checkPeer, type Distrust, explain, type Trusted } from "./peer.js";
import type { Settings } from "./settings.js";
import { Standing } from "./standing.js";

/** The clear header of a record: its number, and the length of its bulk. */
const HEADER_BYTES = 8;
/** Has room for the largest certificate. */
const UNPROVEN_FRAME_BYTES_MAX = 16 * 1024;
const FRAME_BYTES_MAX = 2 * PIECE_BYTES + 1024;
const BUFFERED_BYTES_MAX = 2 * (WINDOW_BYTES + MESSAGE_BYTES_MAX);
/** This much of an incomplete frame shows that a network is slow, and not dead. */
const SIGN_OF_LIFE_BYTES = 16 * 1024;
const TICK_MS_MIN = 10;
const TICK_MS_MAX = 1000;
/** How long the last frames of a link may take to leave. */
const CLOSE_TIMEOUT_MS = 5000;
const EMPTY = new Uint8Array(0);

export interface LinkOwner {
  /** Both ends are authenticated, and this one can send. */
  handleOpen?(): void;
  /** @throws {ConnectionError} to end the link. */
  handleFrame(frame: Frame, bulk: Uint8Array, other: Trusted): void;
  handleTick?(): void;
  handleRekeyed?(): void;
  /** Called once and in a later microtask, unless the owner has ended the link. */
  handleDown(error: ConnectionError): void;
}

/** A socket that a listener has accepted. `mayGreet` says whether its address has budget left. */
export interface Accepted {
  readonly socket: Socket;
  readonly mayGreet: () => boolean;
}

export class Link {
  owner: LinkOwner | undefined;
  /** The credentials with which this end greets. */
  readonly own: Identity;
  readonly #isFallback: boolean;
  readonly #settings: Settings;
  readonly #socket: FrameSocket;
  readonly #mayGreet: (() => boolean) | undefined;
  #secured: { readonly channel: ChannelEnd; readonly standing: Standing } | undefined;
  #hasBytes = false;
  #exchangeFrames = 0;
  #sent = 0;
  #received = 0;
  #tickMs: number;
  #ticks: NodeJS.Timeout;
  /** It counts ticks and not time, so a process that was suspended does not blame its peer. */
  #silentTicks = 0;
  /**
   * How many bytes had been read at the last tick with an authentic frame, and at the last tick
   * with any sign of life.
   */
  #bytesRead = { atFrame: 0, atSign: 0 };
  #receivedAtTick = 0;
  #isFlushDue = false;

  /** @param fallback - Older credentials, for a peer that has refused the current ones. */
  constructor(settings: Settings, to: Address | Accepted, fallback: Identity | undefined, owner: LinkOwner) {
    this.owner = owner;
    this.own = fallback ?? settings.keeper.identity;
    this.#isFallback = fallback !== undefined;
    this.#settings = settings;
    this.#tickMs = Math.round(Math.max(TICK_MS_MIN, Math.min(TICK_MS_MAX, settings.timeoutMs / 30)));
    this.#mayGreet = "socket" in to ? to.mayGreet : undefined;
    const sockets = this.#socketOwner();
    this.#socket =
      "socket" in to ? FrameSocket.adopt(0, to.socket, sockets) : FrameSocket.dial(0, undefined, to, sockets);
    this.#ticks = this.#startTicks();
  }

  get remoteNetwork(): string {
    return this.#socket.remoteNetwork;
  }

  /** The id that the other end claims. */
  get peer(): NodeId | undefined {
    return this.#socket.peer;
  }

  /** The certificate with which the other end has greeted. Only a frame from it proves that. */
  get claimed(): Trusted | undefined {
    return this.#secured?.standing.other;
  }

  get tickMs(): number {
    return this.#tickMs;
  }

  /** Ticks at least as often as the peer, which expects a frame at about each of its ticks. */
  agreeOnTicks(peerTickMs: number): void {
    if (peerTickMs >= this.#tickMs || this.#socket.closed) return;
    this.#tickMs = Math.max(TICK_MS_MIN, peerTickMs);
    clearInterval(this.#ticks);
    this.#ticks = this.#startTicks();
  }

  /** Does nothing if the link has ended. The bulk is borrowed. */
  send(frame: Frame | Uint8Array, bulk: Uint8Array = EMPTY): void {
    const channel = this.#secured?.channel;
    if (channel === undefined || !this.#socket.connected) return;
    this.#guard(() => {
      // The buffer grows this large only if the peer confirms messages that it has not read.
      if (this.#socket.bufferedBytes > BUFFERED_BYTES_MAX) throw interrupted("the other program does not read");
      const header = new Writer(HEADER_BYTES).u32(this.#sent).u32(bulk.length).done();
      this.#sent = (this.#sent + 1) >>> 0;
      const plaintext = frame instanceof Uint8Array ? frame : encodeFrame(frame);
      const sealed = channel.sealEncrypted(header, plaintext, performance.now());
      if (typeof sealed === "string") throw interrupted("the keys were used up before new ones came");
      this.#socket.send(FRAME_FORWARDED, [header, sealed, bulk], HEADER_BYTES + sealed.length + bulk.length);
      this.#drain();
    });
  }

  /** Ends the link after its last frames have left. */
  close(): void {
    this.owner = undefined;
    this.#socket.close("closing");
  }

  /** Ends the link at once. */
  destroy(): void {
    this.owner = undefined;
    this.#socket.destroy("closing");
  }

  #socketOwner(): ConnectionOwner {
    return {
      settings: {
        self: this.own.self.id,
        frameBytesMax: FRAME_BYTES_MAX,
        unprovenFrameBytesMax: UNPROVEN_FRAME_BYTES_MAX,
        dialTimeoutMs: this.#settings.timeoutMs,
        closeTimeoutMs: CLOSE_TIMEOUT_MS,
        linkFrames: false,
      },
      segmentBytes: 2 * FRAME_BYTES_MAX,
      handleConnected: () => this.#greet(),
      handleSender: (socket, sender) => {
        socket.peer ??= sender;
        if (socket.peer !== sender) socket.destroy("frame-refused");
        return !socket.closed;
      },
      handleFrame: (_, head, payload) => this.#guard(() => this.#handleFrame(head, payload)),
      handleRefused: (socket) => socket.destroy("frame-refused", this.#hasBytes ? changedBytes() : otherProtocol()),
      handleClosed: (_, reason, cause) =>
        this.#handleClosed(reason === "frame-refused" ? (cause ?? changedBytes()) : cause),
      handleConfirmed: () => undefined,
      handleGone: () => undefined,
      requestFlush: (socket) => {
        if (this.#isFlushDue) return;
        this.#isFlushDue = true;
        setImmediate(() => {
          this.#isFlushDue = false;
          socket.flush();
        });
      },
    };
  }

  #handleClosed(cause: unknown): void {
    clearInterval(this.#ticks);
    this.#secured?.channel.close();
    const what = cause === undefined ? "the other end has hung up" : `the network reports ${codeOf(cause)}`;
    const error = cause instanceof ConnectionError ? cause : new ConnectionError("interrupted", what, { cause });
    // The owner may be in the middle of a call of `send`.
    queueMicrotask(() => this.owner?.handleDown(error));
  }

  #startTicks(): NodeJS.Timeout {
    return setInterval(() => this.#guard(() => this.#handleTick()), this.#tickMs);
  }

  #handleTick(): void {
    this.#silentTicks = this.#hasSignOfLife() ? 0 : this.#silentTicks + 1;
    if (this.#silentTicks * this.#tickMs > this.#settings.timeoutMs / 3) throw interrupted("the other end is silent");
    this.#secured?.channel.handleTick(performance.now());
    this.#drain();
    this.owner?.handleTick?.();
    if (this.owner === undefined || this.#received === 0) return;
    if (this.#secured?.standing.check()) throw interrupted("this program changes to its renewed certificate");
  }

  #hasSignOfLife(): boolean {
    const { bytesRead, authentic } = this.#socket;
    const { atFrame, atSign } = this.#bytesRead;
    if (this.#received > this.#receivedAtTick) {
      this.#receivedAtTick = this.#received;
      this.#bytesRead = { atFrame: bytesRead, atSign: bytesRead };
      return true;
    }
    // Anyone on the path can inject bytes. So unauthenticated bytes count as a sign of life only up
    // to the size of one frame.
    if (!authentic || bytesRead - atSign < SIGN_OF_LIFE_BYTES || bytesRead - atFrame > FRAME_BYTES_MAX) return false;
    this.#bytesRead = { atFrame, atSign: bytesRead };
    return true;
  }

  #handleFrame({ type, sender }: FrameHead, payload: Uint8Array): void {
    this.#hasBytes = true;
    const isProven = this.#socket.authentic;
    const opening = type === FRAME_CHANNEL && this.#received === 0 ? decodeOpening(payload) : undefined;
    if (opening?.kind === "refusal") {
      const { keeper } = this.#settings;
      const reason = new TextDecoder().decode(opening.body);
      keeper.hurry();
      throw refusalOf(reason, reason === "expired" ? keeper.advice : "");
    }
    if (this.#secured === undefined) {
      if (opening === undefined) throw otherProtocol();
      this.#handleGreeting(opening.version, opening.body.slice(), sender);
    } else if (type === FRAME_CHANNEL) {
      // An unproven peer may run only one key exchange, in which each end gets two messages.
      if (!isProven && ++this.#exchangeFrames > 2) throw changedBytes();
      this.#secured.channel.handleFrame(payload, performance.now());
      this.#drain();
    } else if (type === FRAME_FORWARDED && isProven) {
      this.#handleRecord(this.#secured.channel, this.#secured.standing.other, payload);
    } else {
      throw changedBytes();
    }
  }

  #handleGreeting(version: number, certificate: Uint8Array, sender: NodeId): void {
    const { keeper } = this.#settings;
    const checked = this.#judge(version, certificate, sender);
    if ("error" in checked) {
      keeper.hurry();
      this.#refuse(checked);
      return;
    }
    const standing = new Standing(keeper, this.own, checked, this.#isFallback);
    const channel = standing.createChannel(this.#settings);
    this.#secured = { channel, standing };
    if (this.#socket.dialled) channel.initiate(performance.now());
    this.#drain();
  }

  #judge(version: number, certificate: Uint8Array, sender: NodeId): Trusted | Distrust {
    if (this.#mayGreet?.() === false) return { reason: "busy", error: refusalOf("busy") };
    // The listener greets even if it refuses, so each program can say what is wrong at its end.
    if (!this.#socket.dialled) this.#greet();
    if (version !== VERSION) return { reason: "version", error: refusalOf("version") };
    const checked = checkPeer(certificate, this.#settings.keeper.identity.authorities, this.#settings.names);
    if ("error" in checked) return checked;
    // The channel proves that the other end has the key of this id, and so of this certificate.
    if (checked.peer.fingerprint !== sender) throw changedBytes();
    if (sender !== this.own.self.id) return checked;
    const message = "Both programs have the same key. Give each one credentials of its own.";
    return { reason: "same-key", error: new ConnectionError("untrusted", message) };
  }

  #handleRecord(channel: ChannelEnd, other: Trusted, payload: Uint8Array): void {
    const header = new Reader(payload);
    const number = header.u32();
    const bulkAt = payload.length - header.u32();
    // A channel allows gaps and another order, but a link does not.
    if (number !== this.#received >>> 0 || bulkAt < 0) throw changedBytes();
    const record = channel.open(FRAME_FORWARDED, HEADER_BYTES, payload.subarray(0, bulkAt), performance.now());
    if (record === undefined) throw changedBytes();
    const bulk = payload.subarray(bulkAt);
    const frame = decodeFrame(record.plaintext, bulk.length > 0);
    if (frame.kind === "piece" && bulk.length > 0 && !verifyBulk(frame.proof, bulk)) throw changedBytes();
    this.#received += 1;
    // A short connection may end before its first tick, so it checks the certificates here too.
    if (this.#received === 1) this.#secured?.standing.check();
    this.#drain();
    this.owner?.handleFrame(frame, bulk, other);
  }

  #drain(): void {
    if (this.#secured === undefined) return;
    const { channel } = this.#secured;
    for (let output = channel.pollOutput(); output.type !== "wait" && output.type !== "idle";) {
      if (output.type === "transmit") {
        for (const part of output.parts) this.#socket.send(FRAME_CHANNEL, [part], part.length);
      } else if (output.type === "established" && output.rekeyed) {
        this.owner?.handleRekeyed?.();
      } else if (output.type === "established") {
        this.#socket.setAuthentic();
        this.owner?.handleOpen?.();
      } else if (output.type === "rejected" && output.code === "certificate-expired") {
        throw new ConnectionError("untrusted", `Cannot trust the other program's certificate: ${explain("expired")}.`);
      } else if (output.type === "rejected" && output.code === "not-post-quantum") {
        // Release 0.4.0 knows this reason, and tells its user to update the older program.
        this.#refuse({ reason: "version", error: notPostQuantum() });
        return;
      } else if (output.type === "rejected" && output.code !== "collision" && output.code !== "replayed-init") {
        // These two are normal when both ends ask for new keys at once.
        throw interrupted(`the key exchange has failed (${output.code})`);
      }
      output = channel.pollOutput();
    }
  }

  #greet(): void {
    const greeting = encodeOpening("greeting", this.own.self.certificate);
    this.#socket.send(FRAME_CHANNEL, [greeting], greeting.length);
  }

  #refuse({ reason, error }: Distrust): void {
    const refusal = encodeOpening("refusal", utf8(reason));
    this.#socket.send(FRAME_CHANNEL, [refusal], refusal.length);
    this.#socket.close("frame-refused", error);
    // This socket no longer counts towards the limit for strangers. So close it here, in case the
    // stranger never does.
    setImmediate(() => this.#socket.destroy("frame-refused"));
  }

  /** Ends the link if `step` meets bad input. Any other error is a bug. */
  #guard(step: () => void): void {
    try {
      step();
    } catch (error) {
      if (!(error instanceof ConnectionError || error instanceof WireError)) throw error;
      this.#socket.destroy("failed", error instanceof WireError ? changedBytes() : error);
    }
  }
}
