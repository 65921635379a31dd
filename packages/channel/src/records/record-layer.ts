/**
 * Holds the keys in use and their limits (docs/spec/channel.md §4 to §6). It seals and opens
 * records, and says when new keys are needed. It knows nothing about key exchanges.
 */
import type { FrameType } from "@sealane/wire/messages";
import type { RecordErrorCode } from "../errors.js";
import type { ChannelLimits } from "../limits.js";
import type { ReceiveKey } from "./receive-key.js";
import { ReceiveKeys } from "./receive-keys.js";
import { RECORD_FORMAT, type RecordFormat } from "./record-format.js";
import type { SendKey } from "./send-key.js";

/** One key for each direction, as one end sees them. Their owner must wipe them. */
export interface SessionKeys {
  /** Whether an exchange of version 3 has made them. */
  readonly isHybrid?: boolean;
  readonly send: SendKey;
  readonly receive: ReceiveKey;
}

/** A record that was opened. */
export interface OpenedLayer {
  /** A view of the payload. */
  readonly header: Uint8Array;
  /** Freshly allocated, or empty. */
  readonly plaintext: Uint8Array;
  readonly key: ReceiveKey;
}

export class RecordLayer {
  readonly format: RecordFormat;
  readonly #limits: ChannelLimits;
  protected readonly receiveKeys: ReceiveKeys;
  // Invariant: while defined, `used` is below limits.recordsMax, and the newest receive key came
  // with it.
  protected sendKey: SendKey | undefined;
  #sinceMs = 0;

  constructor(limits: ChannelLimits, format: RecordFormat = RECORD_FORMAT) {
    this.format = format;
    this.#limits = limits;
    this.receiveKeys = new ReceiveKeys(limits.oldReceiveKeyMs);
  }

  /** True while there is a send key. */
  get isOpen(): boolean {
    return this.sendKey !== undefined;
  }

  /** Records sealed under the current send key; 0 without one. */
  get sent(): number {
    return this.sendKey?.sent ?? 0;
  }

  /** Records opened under the newest receive key; 0 without one. */
  get received(): number {
    return this.receiveKeys.newest?.received ?? 0;
  }

  /** How many records count towards the limits of the current keys. */
  get used(): number {
    return this.sent;
  }

  /** When the current keys came into use; undefined without a send key. */
  get sinceMs(): number | undefined {
    return this.sendKey === undefined ? undefined : this.#sinceMs;
  }

  /** When the next old receive key expires; `Infinity` if there is none. */
  get nextExpiryMs(): number {
    return this.receiveKeys.nextExpiryMs;
  }

  /** When the current keys become too old; `Infinity` without a send key. */
  get rekeyAtMs(): number {
    return this.sendKey === undefined ? Number.POSITIVE_INFINITY : this.#sinceMs + this.#limits.rekeyAtAgeMs;
  }

  /**
   * True when the current keys are near a limit. Half of the allowed failed opens are enough, so a
   * flood of forged records leads to new keys before it closes the channel.
   */
  isRekeyDue(nowMs: number): boolean {
    if (this.sendKey === undefined) return false;
    if (this.used >= this.#limits.rekeyAtRecords || this.rekeyAtMs <= nowMs) return true;
    return (this.receiveKeys.newest?.failedOpens ?? 0) >= this.#limits.failedOpensMax / 2;
  }

  /**
   * Puts new keys to use, and owns them from now on. The old receive key stays for a while, because
   * records under it may still arrive.
   */
  switchKeys({ send, receive }: SessionKeys, nowMs: number): void {
    this.#dropSendKey();
    this.sendKey = send;
    this.#sinceMs = nowMs;
    this.receiveKeys.install(receive, nowMs);
  }

  /**
   * Seals a header, and a plaintext if there is one. The record that reaches a limit still goes
   * out.
   * @returns Trailer ‖ ciphertext, freshly allocated; undefined without a send key.
   */
  seal(frameType: FrameType, header: Uint8Array, plaintext?: Uint8Array): Uint8Array | undefined {
    const sealed = this.sendKey?.seal(frameType, header, plaintext);
    this.#stopAtLimit();
    return sealed;
  }

  /**
   * Opens one record. A refused record changes nothing, except that a wrong tag is counted.
   * @param headerBytes - Where the trailer starts. It may be more than the payload has.
   * @param handshakeId - For a confirm: the exchange whose key must have sealed it.
   */
  open(
    frameType: FrameType,
    headerBytes: number,
    payload: Uint8Array,
    handshakeId?: string,
  ): OpenedLayer | RecordErrorCode {
    if (payload.length < headerBytes + this.format.trailerBytes) return "truncated-record";
    if (this.receiveKeys.size === 0) return "no-keys";
    // The record names its key, and no other key is tried. So a forged record costs at most one
    // failed open.
    const key = this.receiveKeys.find(this.format.readKeyId(payload, headerBytes));
    if (key === undefined) return "unknown-key";
    if (handshakeId !== undefined && handshakeId !== key.handshakeId) return "unknown-key";
    const header = payload.subarray(0, headerBytes);
    const plaintext = key.open(frameType, header, payload);
    if (typeof plaintext === "string") {
      if (plaintext === "bad-tag" && key.failedOpens >= this.#limits.failedOpensMax) this.#giveUp(key);
      return plaintext;
    }
    this.#stopAtLimit();
    return { header, plaintext, key };
  }

  /** Drops the old receive keys whose time is over. */
  expire(nowMs: number): void {
    this.receiveKeys.expire(nowMs);
  }

  /** Wipes every key. */
  clear(): void {
    this.#dropSendKey();
    this.receiveKeys.clear();
  }

  /** The receive key stays, because the peer has its own limit and may still send. */
  #stopAtLimit(): void {
    if (this.used >= this.#limits.recordsMax) this.#dropSendKey();
  }

  /** Without the newest receive key this end cannot open new records, so it stops sending too. */
  #giveUp(key: ReceiveKey): void {
    if (key === this.receiveKeys.newest) this.#dropSendKey();
    this.receiveKeys.drop(key);
  }

  #dropSendKey(): void {
    this.sendKey?.wipe();
    this.sendKey = undefined;
  }
}
