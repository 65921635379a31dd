/**
 * The state machine of the key exchange (docs/spec/channel.md §4): who starts, who answers, when
 * keys change, and when a node tries again.
 *
 * The network loses, delays and repeats messages, and an attacker may control it. None of this may
 * disturb keys in use. Four rules ensure that:
 *
 * 1. Nothing changes before a message has passed every check. Each attempt has new keys and nonces
 *    on both sides, so a message of an older attempt fails.
 * 2. The answer to an init is kept apart from the keys in use. Only the final proves that the
 *    initiator is there now, because anyone can replay an init.
 * 3. The initiator changes its keys when it sends the final. Then it waits for a record under the
 *    new keys, which only a peer with the same keys can make. If none comes in time, the initiator
 *    starts again. That repairs a lost final and a lost confirm.
 * 4. A node that completes one exchange gives up every other one. Otherwise each end could complete
 *    a different exchange, and their keys would differ.
 *
 * Each exchange settles its own version, and only signed messages decide it. So no time-out, no
 * refusal and no earlier exchange leads two ends of version 3 back to version 2.
 */
import { backoffMs, hex } from "@sealane/wire";
import type { ChannelConfirm, ChannelFinal, ChannelInit, ChannelResponse } from "@sealane/wire/channel";
import { FRAME_CHANNEL } from "@sealane/wire/messages";
import { HandshakeError, type TimeoutCode } from "../errors.js";
import type { ChannelLimits } from "../limits.js";
import type { ChannelVersion, ExchangeStep, OutputQueue } from "../output.js";
import type { Party } from "../party.js";
import type { ReceiveKey } from "../records/receive-key.js";
import type { RecordLayer, SessionKeys } from "../records/record-layer.js";
import {
  type Attempt,
  answerInit,
  completeFinal,
  completeResponse,
  handshakeIdOf,
  makeConfirm,
  readMessage,
  startInit,
  verifyInit,
} from "./handshake.js";
import { newestVersion } from "./offer.js";
import { type Pending, PendingHandshakes } from "./pending-handshakes.js";
import { RateLimiter } from "./rate-limiter.js";
import { Strangers } from "./strangers.js";

interface RunningAttempt extends Attempt {
  readonly deadlineMs: number;
  initRepeated: boolean;
}

/** New keys that the peer has not used yet. */
interface UnprovenKeys {
  readonly receive: ReceiveKey;
  readonly deadlineMs: number;
}

export class Exchange {
  protected readonly party: Party;
  protected readonly limits: ChannelLimits;
  protected readonly records: RecordLayer;
  protected readonly outputs: OutputQueue;
  /** Handshakes that this node has answered and that have no final yet. */
  protected readonly pending: PendingHandshakes;
  /** This node's own attempt, while it waits for a response. */
  protected attempt: RunningAttempt | undefined;
  protected unproven: UnprovenKeys | undefined;
  /** Attempts that failed since the last exchange that worked. */
  protected failures = 0;
  /** When this node makes its next attempt. Invariant: undefined while an attempt runs. */
  #retryAtMs: number | undefined;
  #completed = 0;
  #lastVersion: ChannelVersion | undefined;
  // Inits and answers have separate allowances, so a flood of inits cannot stop our own attempts.
  readonly #initLimiter: RateLimiter;
  readonly #answerLimiter: RateLimiter;
  readonly #strangers: Strangers;

  constructor(party: Party, limits: ChannelLimits, records: RecordLayer, outputs: OutputQueue) {
    this.party = party;
    this.limits = limits;
    this.records = records;
    this.outputs = outputs;
    this.pending = new PendingHandshakes(limits.pendingHandshakesMax, limits.handshakeTimeoutMs);
    this.#initLimiter = new RateLimiter(limits.attemptsPerSecond, limits.attemptsBurst);
    this.#answerLimiter = new RateLimiter(limits.attemptsPerSecond, limits.attemptsBurst);
    this.#strangers = new Strangers(limits.attemptsPerSecond, limits.attemptsBurst);
  }

  /** How many exchanges this end has completed. */
  get completed(): number {
    return this.#completed;
  }

  /** The version of the last exchange that has completed, or else the one that this end offers. */
  get version(): ChannelVersion {
    return this.#lastVersion ?? this.offered;
  }

  protected get offered(): ChannelVersion {
    return newestVersion(this.party);
  }

  /** The state while an exchange is under way, also during the pause before the next attempt. */
  get phase(): "INITIATED" | "WAITING_FOR_FINAL" | undefined {
    if (this.pending.size > 0) return "WAITING_FOR_FINAL";
    return this.attempt !== undefined || this.#retryAtMs !== undefined ? "INITIATED" : undefined;
  }

  /** True also while the peer still has to prove that it has the new keys. */
  get isRunning(): boolean {
    return this.phase !== undefined || this.unproven !== undefined;
  }

  /** The earliest time at which `advance` has something to do. */
  get nextTimerMs(): number {
    return Math.min(
      this.attempt?.deadlineMs ?? Number.POSITIVE_INFINITY,
      this.unproven?.deadlineMs ?? Number.POSITIVE_INFINITY,
      this.#retryAtMs ?? Number.POSITIVE_INFINITY,
      this.pending.nextExpiryMs,
    );
  }

  /** Asks for new keys. Does nothing if an attempt already runs or is planned. */
  request(nowMs: number): void {
    if (this.#hasPlan) return;
    if (this.pending.size > 0) this.retryLater(nowMs);
    else this.#start(nowMs);
  }

  /** Gives up exchanges that ran out of time, and starts an attempt if one is due. */
  advance(nowMs: number): void {
    if (this.attempt !== undefined && this.attempt.deadlineMs <= nowMs) {
      this.#dropAttempt();
      this.timeOut("response-timeout", nowMs);
    }
    if (this.unproven !== undefined && this.unproven.deadlineMs <= nowMs) {
      this.unproven = undefined;
      this.timeOut("record-timeout", nowMs);
    }
    // If keys are in use, only the initiator tries again. If we did so too, anyone who recorded one
    // init could make us change keys for ever.
    if (this.pending.expire(nowMs) > 0 && !this.records.isOpen) this.timeOut("final-timeout", nowMs);
    if (this.#retryAtMs !== undefined && this.#retryAtMs <= nowMs) this.#start(nowMs);
  }

  /**
   * Takes one message of the key exchange.
   * @param stranger - The sender's address, if the peer is not known to be there.
   * @returns Whether the message proves that the peer is there now.
   * @throws {HandshakeError} if the message is refused. Then no key and no attempt has changed.
   */
  handle(payload: Uint8Array, nowMs: number, stranger?: string): boolean {
    const message = readMessage(this.party, payload);
    switch (message.kind) {
      case "init":
        this.#handleInit(message, payload, nowMs, stranger);
        return false; // Anyone can replay an init.
      case "response":
        this.#handleResponse(message, payload, nowMs);
        return true;
      case "final":
        this.#handleFinal(message, nowMs);
        return true;
      case "confirm":
        this.#handleConfirm(message, payload);
        return true;
    }
  }

  /**
   * Notes that the peer has used a receive key.
   * @returns Whether this is the first proof that the peer has the key.
   */
  handleProof(key: ReceiveKey): boolean {
    if (this.unproven?.receive !== key) return false;
    this.unproven = undefined;
    this.failures = 0;
    return true;
  }

  /**
   * Forgets every exchange under way. It does not refill the allowances, so closing a channel does
   * not make us check more signatures.
   */
  reset(): void {
    this.endAll();
    this.failures = 0;
  }

  #handleInit(init: ChannelInit, payload: Uint8Array, nowMs: number, stranger: string | undefined): void {
    this.admitInit(handshakeIdOf(this.party, payload), nowMs, stranger);
    const peerKeys = verifyInit(this.party, init);
    if (this.goesFirst) {
      this.#repeatInit();
      throw new HandshakeError("collision");
    }
    const { response, pending } = answerInit(this.party, peerKeys, payload);
    this.sendResponse(response, pending, nowMs);
  }

  #handleResponse(response: ChannelResponse, payload: Uint8Array, nowMs: number): void {
    const { attempt } = this;
    if (attempt === undefined) throw new HandshakeError("no-attempt");
    if (hex(response.handshakeId) !== attempt.handshakeId) throw new HandshakeError("unknown-handshake");
    this.admitAnswer(nowMs);
    const { final, keys } = completeResponse(this.party, attempt, response, payload);
    this.sendFinal(final, keys, nowMs);
    this.unproven = { receive: keys.receive, deadlineMs: nowMs + this.limits.handshakeTimeoutMs };
  }

  #handleFinal(final: ChannelFinal, nowMs: number): void {
    const pending = this.#pendingOf(hex(final.handshakeId));
    if (pending === undefined) throw new HandshakeError("unknown-handshake");
    this.admitAnswer(nowMs);
    const keys = completeFinal(this.party, pending, final);
    this.acceptFinal(pending);
    // The confirm is the first record under the new key, so it goes out before what was queued.
    this.send(makeConfirm(final.handshakeId, keys), "confirm-sent", this.#versionOf(keys));
    this.switchKeys(keys, nowMs);
  }

  #handleConfirm({ header, handshakeId }: ChannelConfirm, payload: Uint8Array): void {
    const opened = this.records.open(FRAME_CHANNEL, header.length, payload, hex(handshakeId));
    if (typeof opened === "string") throw new HandshakeError(opened);
    this.note("confirm-received");
    this.handleProof(opened.key);
  }

  /**
   * Refuses an init whose handshake is already pending, and one above the allowance for signature
   * checks (docs/spec/channel.md §3, steps 4 and 5). An attacker can replay inits as fast as the
   * network allows. That must not cost more than a lookup.
   */
  protected admitInit(handshakeId: string, nowMs: number, stranger: string | undefined): void {
    if (this.#pendingOf(handshakeId) !== undefined) throw new HandshakeError("replayed-init");
    const isAllowed = stranger === undefined ? this.#initLimiter.take(nowMs) : this.#strangers.take(stranger, nowMs);
    if (!isAllowed) throw new HandshakeError("rate-limited");
  }

  /**
   * Refuses a response or final above the allowance for signature checks. Strangers need no
   * separate allowance here, because only somebody on the path knows the id of an exchange.
   */
  protected admitAnswer(nowMs: number): void {
    if (!this.#answerLimiter.take(nowMs)) throw new HandshakeError("rate-limited");
  }

  /**
   * True if both nodes have sent an init and this node stays the initiator, because it has the
   * higher id. Hex digits sort as the bytes do. The other node answers, but keeps its own attempt
   * until one of the two completes, because the init that it answers may be a replay.
   */
  protected get goesFirst(): boolean {
    return this.attempt !== undefined && this.party.self.id > this.party.peer;
  }

  protected sendResponse(response: Uint8Array, pending: Pending, nowMs: number): void {
    this.pending.add(pending, nowMs);
    this.note("init-received", this.#versionOf(pending));
    this.send(response, "response-sent", this.#versionOf(pending));
  }

  /** Sends the final first, because without it the peer cannot open records under the new keys. */
  protected sendFinal(final: Uint8Array, keys: SessionKeys, nowMs: number): void {
    this.note("response-received", this.#versionOf(keys));
    this.endAll();
    this.send(final, "final-sent", this.#versionOf(keys));
    this.switchKeys(keys, nowMs);
  }

  /** Gives up every other exchange. The caller now owns the keys of the pending handshake. */
  protected acceptFinal(pending: Pending): void {
    this.note("final-received", this.#versionOf(pending));
    this.pending.remove(pending);
    this.endAll();
    this.failures = 0;
  }

  /** Puts new keys to use, as in the table of docs/spec/channel.md §4. */
  protected switchKeys(keys: SessionKeys, nowMs: number): void {
    const rekeyed = this.records.isOpen;
    this.records.switchKeys(keys, nowMs);
    this.#completed += 1;
    this.#lastVersion = this.#versionOf(keys);
    this.outputs.push({ type: "established", rekeyed, version: this.version });
  }

  /** Gives up every exchange under way (rule 4 above). */
  protected endAll(): void {
    this.#dropAttempt();
    this.pending.clear();
    this.unproven = undefined;
    this.#retryAtMs = undefined;
  }

  protected timeOut(code: TimeoutCode, nowMs: number): void {
    this.outputs.push({ type: "rejected", code, frameType: FRAME_CHANNEL });
    this.retryLater(nowMs);
  }

  /**
   * Plans the next attempt after a pause that grows with each failure. A pending handshake gets its
   * chance first, but only until it times out. So replayed inits cannot keep us from starting.
   */
  protected retryLater(nowMs: number): void {
    if (this.#hasPlan) return;
    const fromMs = this.pending.size > 0 ? this.pending.nextExpiryMs : nowMs;
    const { backoffMsMin: minMs, backoffMsMax: maxMs } = this.limits;
    const { buffer, byteOffset } = this.party.suite.randomBytes(4);
    const random = new DataView(buffer, byteOffset).getUint32(0, true) / 2 ** 32;
    this.#retryAtMs = fromMs + Math.floor(backoffMs(this.failures, { minMs, maxMs }, random));
    this.failures += 1;
  }

  /**
   * A peer that has missed a change of the service key refuses the new certificate. If that peer
   * does not know this node's address, it never starts an exchange. So every second attempt shows
   * the old certificate.
   */
  protected createAttempt(): Attempt {
    const previous = this.failures % 2 === 1 ? this.party.trust.previous : undefined;
    return startInit(this.party, previous?.certificate);
  }

  protected send(payload: Uint8Array, step: ExchangeStep, version = this.offered): void {
    this.outputs.push({ type: "transmit", frameType: FRAME_CHANNEL, parts: [payload] });
    this.note(step, version);
  }

  protected note(step: ExchangeStep, version = this.version): void {
    this.outputs.push({ type: "exchange", step, version });
  }

  /** An attempt runs or is planned, or new keys wait for their first record. */
  get #hasPlan(): boolean {
    return this.attempt !== undefined || this.#retryAtMs !== undefined || this.unproven !== undefined;
  }

  #versionOf(exchange: Pending | SessionKeys): ChannelVersion {
    if ("kemKeyPair" in exchange || ("isHybrid" in exchange && exchange.isHybrid)) return 3;
    return this.offered === 1 ? 1 : 2;
  }

  #pendingOf(handshakeId: string): Pending | undefined {
    return this.pending.findHybrid(handshakeId) ?? this.pending.find(handshakeId);
  }

  #start(nowMs: number): void {
    this.#retryAtMs = undefined;
    const deadlineMs = nowMs + this.limits.handshakeTimeoutMs;
    this.attempt = { ...this.createAttempt(), deadlineMs, initRepeated: false };
    this.send(this.attempt.init, "init-sent");
  }

  /**
   * Sends our init once more, because the peer may have restarted after the first one. This happens
   * once for each attempt, so replayed inits get only one frame out of us.
   */
  #repeatInit(): void {
    if (this.attempt === undefined || this.attempt.initRepeated) return;
    this.attempt.initRepeated = true;
    this.send(this.attempt.init, "init-sent");
  }

  #dropAttempt(): void {
    if (this.attempt !== undefined) this.party.suite.wipe(this.attempt.ephemeral.privateKey);
    this.attempt = undefined;
  }
}
