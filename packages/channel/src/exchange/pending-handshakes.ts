/** Keeps the handshakes of a responder while they wait for the `final` message. */
import type { MlKem, PublicKey } from "@sealane/crypto";
import type { SessionKeys } from "../records/record-layer.js";

/**
 * The responder's side of an exchange, while it waits for the final. The ephemeral key of the curve
 * has already been wiped.
 */
export type Pending = PendingHandshake | PendingHybrid;

/** Versions 1 and 2 have their keys by now, but do not use them yet. */
export interface PendingHandshake extends Answered {
  readonly keys: SessionKeys;
}

/** Version 3 has only one half of its secret, because the final brings the other. */
export interface PendingHybrid extends Answered {
  readonly curveSecret: Uint8Array;
  readonly kemKeyPair: ReturnType<MlKem["generateKeyPair"]>;
}

interface Answered {
  /** 8 bytes as hex. */
  readonly handshakeId: string;
  /**
   * The earlier bytes that the final signs. They are init ‖ response, or the responder's key share
   * in version 1. A copy.
   */
  readonly transcript: Uint8Array;
  /** The peer's node key, from the certificate in its init. */
  readonly nodeKey: PublicKey;
}

interface HeldHandshake {
  readonly handshake: Pending;
  readonly expiresMs: number;
}

/**
 * Keeps pending handshakes apart from the keys in use. So a replayed init takes a place here and
 * changes nothing else. When all places are taken, a new handshake replaces the oldest one.
 * Otherwise replays could fill all places and keep out a peer that has just restarted.
 */
export class PendingHandshakes {
  readonly #countMax: number;
  readonly #timeoutMs: number;
  // Invariant: oldest first, one for each handshake id, at most countMax.
  #held: HeldHandshake[] = [];

  constructor(countMax: number, timeoutMs: number) {
    this.#countMax = countMax;
    this.#timeoutMs = timeoutMs;
  }

  get size(): number {
    return this.#held.length;
  }

  /** When the oldest handshake expires; `Infinity` if there is none. */
  get nextExpiryMs(): number {
    return this.#held[0]?.expiresMs ?? Number.POSITIVE_INFINITY;
  }

  /** All handshakes of versions 1 and 2, the newest first. */
  get all(): readonly PendingHandshake[] {
    return this.#held.flatMap(({ handshake }) => ("keys" in handshake ? handshake : [])).reverse();
  }

  find(handshakeId: string): PendingHandshake | undefined {
    return this.all.find((handshake) => handshake.handshakeId === handshakeId);
  }

  findHybrid(handshakeId: string): PendingHybrid | undefined {
    const handshake = this.#held.find((held) => held.handshake.handshakeId === handshakeId)?.handshake;
    return handshake === undefined || "keys" in handshake ? undefined : handshake;
  }

  /** Adds a handshake with a new id, and owns its keys from now on. */
  add(handshake: Pending, nowMs: number): void {
    this.#held.push({ handshake, expiresMs: nowMs + this.#timeoutMs });
    if (this.#held.length > this.#countMax) wipe(this.#held.splice(0, 1));
  }

  /** Removes a handshake without wiping its keys. The caller owns them from now on. */
  remove(handshake: Pending): void {
    this.#held = this.#held.filter((held) => held.handshake !== handshake);
  }

  /**
   * Drops the expired handshakes and wipes their keys.
   * @returns The number of dropped handshakes.
   */
  expire(nowMs: number): number {
    const expired = this.#held.filter(({ expiresMs }) => expiresMs <= nowMs);
    this.#held = this.#held.filter(({ expiresMs }) => expiresMs > nowMs);
    wipe(expired);
    return expired.length;
  }

  clear(): void {
    wipe(this.#held.splice(0));
  }
}

function wipe(held: readonly HeldHandshake[]): void {
  for (const { handshake } of held) {
    if ("keys" in handshake) {
      handshake.keys.send.wipe();
      handshake.keys.receive.wipe();
    } else {
      handshake.curveSecret.fill(0);
      handshake.kemKeyPair.wipe();
    }
  }
}
