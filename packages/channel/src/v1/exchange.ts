/**
 * The key exchange of version 1 (docs/spec/channel-v1.md §5), on the state machine of `Exchange`.
 * It is stricter than that of existing nodes, but sends them only what they expect. The messages
 * leave much unsigned, so four things differ from version 2:
 *
 * 1. An init has nothing fresh in it. This node remembers the inits it has answered, and refuses
 *    them when they come again.
 * 2. Existing responders use the new keys right after their response. This node waits for the
 *    final. But when the initiator has the response, it no longer reads with the old key. It would
 *    lose records that we send in between, so we hold them back for a moment.
 * 3. There is no confirm, and the salt is not signed. Two ends may complete an exchange with
 *    different keys. So if a record fails under new keys, a genuine one must follow before a
 *    deadline. Otherwise this node starts a new exchange.
 * 4. The initiator cannot know that its final was lost. So the responder starts a new exchange.
 */

import type { ChannelFinalV1, ChannelInitV1, ChannelResponseV1 } from "@sealane/wire/channel";
import { HandshakeError } from "../errors.js";
import { Exchange } from "../exchange/exchange.js";
import type { Attempt } from "../exchange/handshake.js";
import type { PendingHandshake } from "../exchange/pending-handshakes.js";
import type { ReceiveKey } from "../records/receive-key.js";
import { AnsweredInits } from "./answered-inits.js";
import {
  answerInitV1,
  completeResponseV1,
  handshakeIdV1,
  readMessageV1,
  startInitV1,
  verifyFinalV1,
  verifyInitV1,
} from "./handshake.js";
import type { RecordLayerV1 } from "./record-layer.js";

/**
 * Records wait at most this long for a final. That is enough for a round trip on any network that
 * this runs on.
 */
const HOLD_MS_MAX = 500;
/**
 * If no final came, records do not wait again during this time. Otherwise an attacker could replay
 * inits to stop a channel.
 */
const HOLD_PAUSE_MS = 60_000;

export class ExchangeV1 extends Exchange {
  declare protected readonly records: RecordLayerV1;
  readonly #answered = new AnsweredInits();
  /** The newest receive key, until a record has been opened with it. */
  #unused: ReceiveKey | undefined;
  /** Until when records wait for a final. */
  #heldUntilMs: number | undefined;
  #holdAgainAtMs = Number.NEGATIVE_INFINITY;

  /** Whether records must wait for a final although there are keys. */
  get holdsRecords(): boolean {
    return this.#heldUntilMs !== undefined;
  }

  override get nextTimerMs(): number {
    return Math.min(super.nextTimerMs, this.#heldUntilMs ?? Number.POSITIVE_INFINITY);
  }

  override advance(nowMs: number): void {
    if (this.#heldUntilMs !== undefined && this.#heldUntilMs <= nowMs) {
      this.#heldUntilMs = undefined;
      this.#holdAgainAtMs = nowMs + HOLD_PAUSE_MS;
    }
    if (this.pending.expire(nowMs) > 0) this.timeOut("final-timeout", nowMs);
    super.advance(nowMs);
  }

  override handle(payload: Uint8Array, nowMs: number, stranger?: string): boolean {
    const message = readMessageV1(this.party, payload);
    switch (message.kind) {
      case "init":
        this.#handleInit(message, nowMs, stranger);
        return false;
      case "response":
        this.#handleResponse(message, nowMs);
        return true;
      case "final":
        this.#handleFinal(message, nowMs);
        return true;
    }
  }

  override handleProof(key: ReceiveKey): boolean {
    if (key === this.#unused) {
      this.#unused = undefined;
      this.failures = 0;
    }
    return super.handleProof(key);
  }

  /**
   * A record has failed. If the newest keys have never worked, they must work before a deadline.
   */
  handleDoubt(nowMs: number): void {
    if (this.#unused === undefined) return;
    this.unproven = { receive: this.#unused, deadlineMs: nowMs + this.limits.handshakeTimeoutMs };
    this.#unused = undefined;
  }

  override reset(): void {
    super.reset();
    this.#answered.clear();
  }

  protected override get offered(): 1 {
    return 1;
  }

  protected override createAttempt(): Attempt {
    return startInitV1(this.party);
  }

  protected override endAll(): void {
    super.endAll();
    this.#unused = undefined;
    this.#heldUntilMs = undefined;
    this.#holdAgainAtMs = Number.NEGATIVE_INFINITY;
  }

  #handleInit(init: ChannelInitV1, nowMs: number, stranger: string | undefined): void {
    const handshakeId = handshakeIdV1(this.party, init.share);
    if (this.#answered.has(handshakeId)) throw new HandshakeError("replayed-init");
    this.admitInit(handshakeId, nowMs, stranger);
    const peerKeys = verifyInitV1(this.party, init);
    // Version 2 sends its init again here. We must not: an existing node would make the same keys
    // from it once more, and start their counters again.
    if (this.goesFirst) throw new HandshakeError("collision");
    const { response, pending } = answerInitV1(this.party, peerKeys, init);
    this.#answered.add(handshakeId);
    this.#hold(nowMs);
    this.sendResponse(response, pending, nowMs);
  }

  #handleResponse(response: ChannelResponseV1, nowMs: number): void {
    if (this.attempt === undefined) throw new HandshakeError("no-attempt");
    this.admitAnswer(nowMs);
    const { final, keys } = completeResponseV1(this.party, this.attempt, response);
    this.sendFinal(final, keys, nowMs);
    this.#unused = keys.receive;
  }

  #handleFinal(final: ChannelFinalV1, nowMs: number): void {
    if (this.pending.size === 0) throw new HandshakeError("unknown-handshake");
    this.admitAnswer(nowMs);
    const pending = this.#findSigned(final);
    this.acceptFinal(pending);
    this.#unused = pending.keys.receive;
    this.switchKeys(pending.keys, nowMs);
  }

  /** A final names no exchange, so its signature must say which one it belongs to. */
  #findSigned(final: ChannelFinalV1): PendingHandshake {
    const signed = this.pending.all.find((pending) => verifyFinalV1(this.party, pending, final));
    if (signed === undefined) throw new HandshakeError("bad-signature");
    return signed;
  }

  #hold(nowMs: number): void {
    if (!this.records.isOpen || this.holdsRecords || nowMs < this.#holdAgainAtMs) return;
    this.#heldUntilMs = nowMs + Math.min(HOLD_MS_MAX, this.limits.handshakeTimeoutMs);
    this.records.isHeld = true;
  }
}
