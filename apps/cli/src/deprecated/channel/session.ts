/**
 * Runs one channel over one TCP connection. It follows a plan, and counts what it accepts.
 *
 * It sends nothing during a key exchange. The channel may then keep only the newest consensus
 * message, and the counts would be wrong.
 */
import type { Socket } from "node:net";
import { Channel, type ChannelErrorCode, type ChannelOptions } from "@sealane/channel";
import { ChannelV1 } from "@sealane/channel/v1";
import { concatBytes, WireError } from "@sealane/wire";
import {
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
  type FrameType,
  parseFrameHead,
} from "@sealane/wire/messages";
import { consensusHeader, forwardedRequest, headerBytesOf, type ProtocolVersion } from "./traffic.js";

export interface SessionOptions extends ChannelOptions {
  readonly version: ProtocolVersion;
}

export interface Counts {
  readonly consensus: number;
  readonly forwarded: number;
}

export interface Plan {
  readonly send: Counts;
  readonly expect: Counts & { readonly total?: number };
  /** Sends each accepted message back, until the other end closes the connection. */
  readonly echo: boolean;
  /** Starts the key exchange at once. Otherwise it first waits for the other end to start it. */
  readonly initiates: boolean;
}

export interface SessionFacts {
  readonly accepted: Counts;
  readonly sent: Counts;
  readonly exchanges: number;
  readonly refused: Readonly<Record<string, number>>;
  readonly lastError: ChannelErrorCode | "wrong-frame" | undefined;
}

export type SessionEnd = "done" | "closed-by-peer" | "connection-lost" | "not-the-framing";

/** A listener with something to send waits this long for the other end's init. */
const INITIATE_AFTER_MS = 200;
/** An end that is done stays this long after the last frame, because keys may still change. */
const QUIET_MS = 300;
/** After closing its half, an end waits this long for the other half. */
const CLOSE_MS_MAX = 2_000;
/** At the end, written bytes get this long to leave. */
const FLUSH_MS_MAX = 1_000;
/** The messages that one turn of the event loop sends. */
const BATCH = 32;
const UNPROVEN_FRAME_BYTES_MAX = 64 * 1024;
const FRAME_BYTES_MAX = 64 * 1024 * 1024;

export class Session {
  /** It never rejects. */
  readonly ended: Promise<SessionEnd>;
  readonly #socket: Socket;
  readonly #channel: Channel;
  readonly #options: SessionOptions;
  readonly #plan: Plan;
  readonly #accepted = { consensus: 0, forwarded: 0 };
  readonly #sent = { consensus: 0, forwarded: 0 };
  readonly #refused = new Map<string, number>();
  readonly #echoes: { readonly frameType: FrameType; readonly header: Uint8Array; readonly plaintext: Uint8Array }[] =
    [];
  #lastError: SessionFacts["lastError"];
  #end: (end: SessionEnd) => void = () => {};
  #timer: NodeJS.Timeout | undefined;
  #turn: NodeJS.Immediate | undefined;
  #received: Uint8Array = new Uint8Array(0);
  #frameBytesMax = UNPROVEN_FRAME_BYTES_MAX;
  #lastFrameMs: number;
  readonly #startMs: number;
  #halfClosed = false;
  #peerClosed = false;
  #over = false;

  /** @param socket - Connected, with `allowHalfOpen`. The session owns it. */
  constructor(socket: Socket, options: SessionOptions, plan: Plan) {
    this.#socket = socket;
    this.#options = options;
    this.#plan = plan;
    const { version, ...channelOptions } = options;
    // Without parts for ML-KEM, a channel speaks the version that the flag names.
    this.#channel = version === 1 ? new ChannelV1(channelOptions) : new Channel(channelOptions, {});
    this.#startMs = nowMs();
    this.#lastFrameMs = this.#startMs;
    this.ended = new Promise((resolve) => {
      this.#end = resolve;
    });
    socket.setNoDelay(true);
    socket.on("data", (chunk: Uint8Array) => this.#receive(chunk));
    socket.on("drain", () => this.#work());
    socket.on("end", () => {
      this.#peerClosed = true;
      this.#work();
    });
    socket.on("error", () => this.#finish(this.isDone ? "done" : "connection-lost"));
    socket.on("close", () => this.#finish(this.#verdict));
    if (plan.initiates) this.#channel.initiate(nowMs());
    this.#work();
  }

  get isEstablished(): boolean {
    return this.#channel.exchanges > 0;
  }

  get facts(): SessionFacts {
    return {
      accepted: { ...this.#accepted },
      sent: { ...this.#sent },
      exchanges: this.#channel.exchanges,
      refused: Object.fromEntries(this.#refused),
      lastError: this.#lastError,
    };
  }

  abort(): void {
    this.#finish(this.#verdict);
  }

  /** Everything was sent, and everything expected was accepted. */
  get isDone(): boolean {
    return this.isEstablished && !this.#hasMore && this.#hasAcceptedAll;
  }

  get #hasMore(): boolean {
    const { send } = this.#plan;
    return this.#echoes.length > 0 || this.#sent.consensus < send.consensus || this.#sent.forwarded < send.forwarded;
  }

  get #hasAcceptedAll(): boolean {
    const { expect } = this.#plan;
    const { consensus, forwarded } = this.#accepted;
    return (
      consensus >= expect.consensus && forwarded >= expect.forwarded && consensus + forwarded >= (expect.total ?? 0)
    );
  }

  get #verdict(): SessionEnd {
    return this.isDone ? "done" : "closed-by-peer";
  }

  #receive(chunk: Uint8Array): void {
    if (this.#over) return;
    this.#lastFrameMs = nowMs();
    this.#received = concatBytes(this.#received, chunk);
    try {
      for (;;) {
        const bytes = this.#received;
        const head = parseFrameHead(bytes, 0, bytes.length, this.#frameBytesMax);
        if (head === undefined || head.frameEnd > bytes.length) break;
        this.#received = bytes.subarray(head.frameEnd);
        if (head.sender !== this.#options.peer) this.#refuse("wrong-sender");
        else this.#handle(head.type, bytes.subarray(head.payloadOffset, head.frameEnd));
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#finish("not-the-framing");
    }
    this.#work();
  }

  #handle(frameType: FrameType, payload: Uint8Array): void {
    if (frameType === FRAME_CHANNEL) {
      if (this.#channel.handleFrame(payload, nowMs()) === "authentic") this.#frameBytesMax = FRAME_BYTES_MAX;
      this.#drain();
      return;
    }
    const headerBytes = headerBytesOf(this.#options.version, frameType, payload);
    const opened = headerBytes === undefined ? undefined : this.#channel.open(frameType, headerBytes, payload, nowMs());
    this.#drain();
    if (headerBytes === undefined) this.#refuse("wrong-frame");
    if (opened === undefined) return;
    this.#frameBytesMax = FRAME_BYTES_MAX;
    this.#accepted[frameType === FRAME_CONSENSUS ? "consensus" : "forwarded"] += 1;
    if (this.#plan.echo) this.#echoes.push({ frameType, header: opened.header.slice(), plaintext: opened.plaintext });
  }

  #work(): void {
    if (this.#over) return;
    clearTimeout(this.#timer);
    const wakeMs = Math.min(this.#drain(), this.#sendSome(), this.#endSome());
    if (this.#over || !Number.isFinite(wakeMs)) return;
    this.#timer = setTimeout(
      () => {
        this.#channel.handleTick(nowMs());
        this.#work();
      },
      Math.max(0, wakeMs - nowMs()),
    );
  }

  /** @returns when to look again. */
  #sendSome(): number {
    if (!this.#hasMore || this.#halfClosed) return Number.POSITIVE_INFINITY;
    if (!this.#plan.initiates && !this.#channel.isOpen && !this.#channel.isInExchange) {
      const atMs = this.#startMs + INITIATE_AFTER_MS;
      if (nowMs() < atMs) return atMs;
      this.#channel.initiate(nowMs());
      return this.#drain();
    }
    for (let count = 0; count < BATCH; count++) {
      if (!this.#hasMore || !this.#channel.isOpen || this.#channel.isInExchange || this.#socket.writableNeedDrain) {
        return this.#drain();
      }
      this.#sendOne();
    }
    this.#turn ??= setImmediate(() => {
      this.#turn = undefined;
      this.#work();
    });
    return this.#drain();
  }

  #sendOne(): void {
    const { version } = this.#options;
    const echo = this.#echoes.shift();
    if (echo !== undefined) {
      this.#seal(echo.frameType, echo.header, echo.plaintext);
    } else if (
      this.#sent.consensus < this.#plan.send.consensus &&
      (this.#sent.consensus <= this.#sent.forwarded || this.#sent.forwarded >= this.#plan.send.forwarded)
    ) {
      this.#sent.consensus += 1;
      this.#seal(FRAME_CONSENSUS, consensusHeader(version, this.#sent.consensus), new Uint8Array(0));
    } else {
      this.#sent.forwarded += 1;
      const { header, plaintext } = forwardedRequest(version, this.#sent.forwarded);
      this.#seal(FRAME_FORWARDED, header, plaintext);
    }
  }

  #seal(frameType: FrameType, header: Uint8Array, plaintext: Uint8Array): void {
    const sealed =
      frameType === FRAME_CONSENSUS
        ? this.#channel.seal(header, nowMs())
        : this.#channel.sealEncrypted(header, plaintext, nowMs());
    if (sealed !== undefined && typeof sealed !== "string") this.#write(frameType, [header, sealed]);
    this.#drain();
  }

  /** Closes the connection when everything is done. @returns when to look again. */
  #endSome(): number {
    if (this.#peerClosed && !this.#canContinue) this.#finish(this.#verdict);
    if (this.#over || !this.isDone || this.#halfClosed) return Number.POSITIVE_INFINITY;
    if (this.#plan.echo && !this.#peerClosed) return Number.POSITIVE_INFINITY; // the other end closes
    const quietAtMs = this.#lastFrameMs + QUIET_MS;
    if (!this.#peerClosed && (this.#channel.isInExchange || nowMs() < quietAtMs))
      return Math.max(quietAtMs, nowMs()) + 1;
    this.#halfClosed = true;
    this.#socket.end();
    setTimeout(() => this.#finish("done"), CLOSE_MS_MAX).unref();
    return Number.POSITIVE_INFINITY;
  }

  /** The peer has closed its half, but this end can still send the rest. */
  get #canContinue(): boolean {
    return this.#hasAcceptedAll && !this.isDone && this.#channel.isOpen && !this.#channel.isInExchange;
  }

  /** @returns when the channel needs the next tick. */
  #drain(): number {
    for (;;) {
      const output = this.#channel.pollOutput();
      switch (output.type) {
        case "transmit":
          this.#write(output.frameType, output.parts);
          break;
        case "rejected":
          this.#refuse(output.code);
          break;
        case "wait":
          return output.untilMs;
        case "idle":
          return Number.POSITIVE_INFINITY;
      }
    }
  }

  #write(frameType: FrameType, parts: readonly Uint8Array[]): void {
    if (this.#halfClosed || this.#over || this.#socket.writableEnded) return;
    const payload = concatBytes(...parts);
    this.#socket.write(concatBytes(encodeFrameHeader(frameType, this.#options.self.id, payload.length), payload));
  }

  #refuse(code: ChannelErrorCode | "wrong-frame"): void {
    this.#lastError = code;
    this.#refused.set(code, (this.#refused.get(code) ?? 0) + 1);
  }

  #finish(end: SessionEnd): void {
    if (this.#over) return;
    this.#over = true;
    clearTimeout(this.#timer);
    clearImmediate(this.#turn);
    this.#channel.close();
    const tell = (): void => this.#end(end);
    setTimeout(tell, FLUSH_MS_MAX).unref();
    if (this.#socket.destroyed) tell();
    else this.#socket.end(tell);
  }
}

function nowMs(): number {
  return Math.floor(performance.now());
}
