/**
 * One end of a node-to-node channel (docs/spec/channel.md). Frames, times and random bytes come in.
 * Frames to send and notices come out of `pollOutput`. The channel opens no connection, starts no
 * timer and does not read the headers it protects.
 *
 * The parts meet here: `Exchange` makes new keys, `RecordLayer` holds the keys in use, and
 * `SendQueue` holds what waits for keys.
 */
import { type CryptoSuite, EndorsementCache, type MlKem, spkiHash } from "@sealane/crypto";
import type { NodeId } from "@sealane/wire";
import type { ChannelState } from "@sealane/wire/api";
import { FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED, type FrameType } from "@sealane/wire/messages";
import { type ChannelErrorCode, HandshakeError, isForgery } from "./errors.js";
import { Exchange } from "./exchange/exchange.js";
import { type ChannelLimits, resolveLimits } from "./limits.js";
import { type ChannelOutput, OutputQueue } from "./output.js";
import type { ChannelSelf, ChannelTrust } from "./party.js";
import { RecordLayer } from "./records/record-layer.js";
import { SendQueue } from "./records/send-queue.js";

export interface ChannelOptions {
  readonly suite: CryptoSuite;
  readonly self: ChannelSelf;
  /** The node at the other end. */
  readonly peer: NodeId;
  readonly trust: ChannelTrust;
  readonly limits?: Partial<ChannelLimits>;
  /** Remembers verified certificates. Give all channels of a node the same one. */
  readonly cache?: EndorsementCache;
  /**
   * @deprecated Leave it out, and use `ChannelV1` from `@sealane/channel/v1` for version 1. With
   * this option, the channel speaks only that version, which resists no quantum computer. And
   * `handleFrame` returns a boolean, as in 0.1.0: true in place of "authentic".
   */
  readonly version?: 1 | 2;
}

/** A record that was opened. */
export interface OpenedRecord {
  /** Authenticated. A view of the payload. */
  readonly header: Uint8Array;
  /** The message that was encrypted, freshly allocated. Empty for a consensus record. */
  readonly plaintext: Uint8Array;
  /**
   * The ledger entries after a consensus record, a view of the payload. The channel does NOT
   * authenticate them. Compare them with the digest in the header.
   */
  readonly rest: Uint8Array;
}

/** The state that people see (docs/spec/channel.md §8). */
export type ChannelStateName = ChannelState["state"];

/**
 * What a frame says about the connection it came on.
 * - "authentic": the peer is at the other end now.
 * - "forged": somebody else claims to be the peer. Close the connection.
 * - "unproven": neither. The frame may be a replay, or it was above a limit and not checked.
 */
export type FrameVerdict = "authentic" | "unproven" | "forged";

/** The parts that differ between the versions of the protocol. */
export interface ChannelParts {
  readonly Exchange?: typeof Exchange;
  readonly RecordLayer?: new (limits: ChannelLimits) => RecordLayer;
  readonly kem?: MlKem | undefined;
}

const EMPTY = new Uint8Array(0);

/** `Channel` explains its use. Without `parts.kem` it speaks only version 2. */
export class ChannelEnd {
  readonly peer: NodeId;
  protected readonly exchange: Exchange;
  protected readonly records: RecordLayer;
  readonly #limits: ChannelLimits;
  readonly #queue: SendQueue;
  readonly #outputs = new OutputQueue();
  #lastActivityMs: number | undefined;
  /** When the next timer ends. Every call checks this, so no old key outlives its time. */
  #nextTimerMs = Number.POSITIVE_INFINITY;

  /** @throws {RangeError} for limits out of bounds, and for wrong ids. */
  constructor(options: ChannelOptions, parts: ChannelParts) {
    const { suite, self, peer, trust, cache = new EndorsementCache() } = options;
    if (spkiHash(suite, self.keyPair.publicKey.spki) !== self.id)
      throw new RangeError("self.id is not the id of its key");
    if (peer === self.id) throw new RangeError("a node has no channel to itself");
    if (trust.requirePostQuantum && parts.kem === undefined) {
      throw new RangeError("requirePostQuantum needs version 3, and this channel speaks an older one");
    }
    this.peer = peer;
    this.#limits = resolveLimits(options.limits);
    this.#queue = new SendQueue(this.#limits.queuedForwardedMax);
    this.records = new (parts.RecordLayer ?? RecordLayer)(this.#limits);
    const party = { suite, self, peer, trust, cache, kem: parts.kem };
    this.exchange = new (parts.Exchange ?? Exchange)(party, this.#limits, this.records, this.#outputs);
  }

  /**
   * The version of the last key exchange. Before the first one, it is the version that this end
   * offers. Only version 3 resists quantum computers.
   */
  get version(): ChannelState["version"] {
    return this.exchange.version;
  }

  /** During a rekey this is the state of the exchange. `isOpen` says whether keys are in use. */
  get state(): ChannelStateName {
    return this.exchange.phase ?? (this.isOpen ? "ESTABLISHED" : "INACTIVE");
  }

  /** Keys are in use: what you seal now can be sent now. */
  get isOpen(): boolean {
    return this.records.isOpen;
  }

  /** An exchange is under way. The channel may be open at the same time. */
  get isInExchange(): boolean {
    return this.exchange.isRunning;
  }

  /** Records sealed under the current send key; 0 without one. */
  get sent(): number {
    return this.records.sent;
  }

  /** Records opened under the newest receive key; 0 without one. */
  get received(): number {
    return this.records.received;
  }

  /** Records left before a new exchange starts; 0 without keys. */
  get recordsLeft(): number {
    return this.isOpen ? Math.max(0, this.#limits.rekeyAtRecords - this.records.used) : 0;
  }

  /** The code of the newest `rejected` output. */
  get lastError(): ChannelErrorCode | undefined {
    return this.#outputs.lastError;
  }

  /** How many key exchanges have completed. */
  get exchanges(): number {
    return this.exchange.completed;
  }

  /**
   * When this end last sealed something, or received something authentic. Forged frames and our own
   * retries do not count, so they cannot keep an idle channel alive.
   */
  get lastActivityMs(): number | undefined {
    return this.#lastActivityMs;
  }

  /** The age of the current keys in milliseconds; undefined without keys. */
  keyAgeMs(nowMs: number): number | undefined {
    const { sinceMs } = this.records;
    return sinceMs === undefined ? undefined : Math.max(0, nowMs - sinceMs);
  }

  /** The state of the channel, as the node's API shows it. */
  describe(nowMs: number): ChannelState {
    return {
      peer: this.peer,
      state: this.state,
      open: this.isOpen,
      version: this.version,
      keyAgeMs: this.keyAgeMs(nowMs) ?? null,
      sent: this.sent,
      received: this.received,
      recordsLeft: this.recordsLeft,
      lastError: this.lastError ?? null,
      exchanges: this.exchanges,
    };
  }

  /** Starts an exchange, unless the channel is open or an exchange is under way. */
  initiate(nowMs: number): void {
    this.#advance(nowMs);
    this.#lastActivityMs = nowMs;
    if (!this.isOpen) this.#request(nowMs);
  }

  /**
   * Takes the payload of a frame of type 0, a message of the key exchange.
   * @param payload - Borrowed for the call.
   * @param stranger - The remote address, if anyone may be at the other end. That is so if the
   * other end opened the connection, has proven nothing yet, and does not come from the peer's
   * known address. Such addresses get a small allowance of signature checks.
   */
  handleFrame(payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict {
    this.#advance(nowMs);
    try {
      const isProof = this.exchange.handle(payload, nowMs, stranger);
      if (!isProof) return "unproven";
      this.#lastActivityMs = nowMs;
      this.sendQueued();
      return "authentic";
    } catch (error) {
      if (!(error instanceof HandshakeError)) throw error;
      this.#refuse(error.code, FRAME_CHANNEL, nowMs);
      return isForgery(error.code) ? "forged" : "unproven";
    } finally {
      this.arm();
    }
  }

  /** Lets time pass. Call it when `wait` says so. You may also call it at any other time. */
  handleTick(nowMs: number): void {
    this.#advance(nowMs);
  }

  /**
   * Seals a consensus header.
   * @param header - Sent in clear. Borrowed.
   * @returns The trailer to send after the header. Undefined if there are no keys yet. Then the
   * header replaces any older one that waits, and comes out of `pollOutput` later.
   */
  seal(header: Uint8Array, nowMs: number): Uint8Array | undefined {
    this.#advance(nowMs);
    this.#lastActivityMs = nowMs;
    const trailer = this.records.seal(FRAME_CONSENSUS, header);
    if (trailer === undefined) this.#queue.putConsensus(header);
    this.requestIfDue(nowMs);
    return trailer;
  }

  /**
   * Seals a forwarded request or its response.
   * @param header - Sent in clear. Borrowed.
   * @param plaintext - Sent encrypted. Borrowed.
   * @returns Trailer ‖ ciphertext, to send after the header. Without keys it is "queued", and the
   * record comes out of `pollOutput` later. It is "refused" if too many wait: tell your caller.
   */
  sealEncrypted(header: Uint8Array, plaintext: Uint8Array, nowMs: number): Uint8Array | "queued" | "refused" {
    this.#advance(nowMs);
    this.#lastActivityMs = nowMs;
    const sealed = this.records.seal(FRAME_FORWARDED, header, plaintext);
    const isQueued = sealed === undefined && this.#queue.putForwarded(header, plaintext);
    this.requestIfDue(nowMs);
    return sealed ?? (isQueued ? "queued" : "refused");
  }

  /**
   * Opens the payload of a frame of type 1 or 2.
   * @param headerBytes - The length of the header at the start of the payload.
   * @param payload - Borrowed. The result holds views of it.
   * @returns Undefined if the record is refused. `pollOutput` says why.
   */
  open(
    frameType: typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED,
    headerBytes: number,
    payload: Uint8Array,
    nowMs: number,
  ): OpenedRecord | undefined {
    if (!Number.isSafeInteger(headerBytes) || headerBytes < 0) throw new RangeError("headerBytes must be a length");
    this.#advance(nowMs);
    const opened = this.records.open(frameType, headerBytes, payload);
    if (typeof opened === "string") {
      this.#refuse(opened, frameType, nowMs);
      return undefined;
    }
    this.#lastActivityMs = nowMs;
    if (this.exchange.handleProof(opened.key)) this.arm();
    const restAt = headerBytes + this.records.format.trailerBytes;
    const hasRest = frameType === FRAME_CONSENSUS && payload.length > restAt;
    return { header: opened.header, plaintext: opened.plaintext, rest: hasRest ? payload.subarray(restAt) : EMPTY };
  }

  /** Returns the next thing to do or to know, in order. */
  pollOutput(): ChannelOutput {
    const output = this.#outputs.shift();
    if (output !== undefined) return output;
    return Number.isFinite(this.#nextTimerMs) ? { type: "wait", untilMs: this.#nextTimerMs } : { type: "idle" };
  }

  /**
   * Wipes all keys, and drops all records and outputs that still wait. After that the channel is
   * INACTIVE, and you may use it again.
   */
  close(): void {
    this.exchange.reset();
    this.records.clear();
    this.#queue.clear();
    this.#outputs.clear();
    this.arm();
  }

  /** Seals what waited for keys. It goes out before anything sealed later. */
  protected sendQueued(): void {
    // With a low limit, the keys may be used up before the queue is empty.
    while (this.isOpen) {
      const record = this.#queue.take();
      if (record === undefined) return;
      const { frameType, header, plaintext } = record;
      const sealed = this.records.seal(frameType, header, plaintext);
      if (sealed !== undefined) this.#outputs.push({ type: "transmit", frameType, parts: [header, sealed] });
    }
  }

  /** Starts an exchange if there are no keys, or if they are near a limit. */
  protected requestIfDue(nowMs: number): void {
    if (!this.isOpen || this.records.isRekeyDue(nowMs)) this.#request(nowMs);
  }

  protected arm(): void {
    // While an exchange runs, its own timers lead to the next step. The current keys may already be
    // too old then, and their timer would wake the owner again and again.
    const rekeyAtMs = this.exchange.isRunning ? Number.POSITIVE_INFINITY : this.records.rekeyAtMs;
    this.#nextTimerMs = Math.min(this.records.nextExpiryMs, this.exchange.nextTimerMs, rekeyAtMs);
  }

  #advance(nowMs: number): void {
    if (nowMs < this.#nextTimerMs) return;
    this.records.expire(nowMs);
    this.exchange.advance(nowMs);
    if (this.records.isRekeyDue(nowMs)) this.exchange.request(nowMs);
    this.arm();
  }

  #request(nowMs: number): void {
    this.exchange.request(nowMs);
    this.arm();
  }

  #refuse(code: ChannelErrorCode, frameType: FrameType, nowMs: number): void {
    this.#outputs.push({ type: "rejected", code, frameType });
    // We may have lost our keys in a restart, and the peer cannot know. An attacker can make us
    // start an exchange this way, but only without keys in use, and the back-off limits how often.
    if (!this.isOpen && code === "no-keys") this.#request(nowMs);
    if (code === "bad-tag") this.requestIfDue(nowMs);
  }
}
