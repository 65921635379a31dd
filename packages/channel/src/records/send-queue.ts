/** The records that wait for keys (docs/spec/channel.md §6). */
import { FRAME_CONSENSUS, FRAME_FORWARDED, type FrameType } from "@sealane/wire/messages";

/** A record that waits to be sealed. Its bytes are copies. */
export interface QueuedRecord {
  readonly frameType: FrameType;
  readonly header: Uint8Array;
  readonly plaintext: Uint8Array;
}

const EMPTY = new Uint8Array(0);

/**
 * Keeps only the newest consensus header. Consensus tolerates the loss of older ones, as on a bad
 * network. A client waits for each forwarded request, so the caller must learn when the queue
 * refuses one.
 */
export class SendQueue {
  readonly #forwardedMax: number;
  #consensus: QueuedRecord | undefined;
  // Invariant: at most forwardedMax.
  #forwarded: QueuedRecord[] = [];

  constructor(forwardedMax: number) {
    this.#forwardedMax = forwardedMax;
  }

  /** Replaces the consensus header that waits. */
  putConsensus(header: Uint8Array): void {
    this.#consensus = { frameType: FRAME_CONSENSUS, header: header.slice(), plaintext: EMPTY };
  }

  /** @returns False if the queue is full. Then it has not taken the record. */
  putForwarded(header: Uint8Array, plaintext: Uint8Array): boolean {
    if (this.#forwarded.length >= this.#forwardedMax) return false;
    this.#forwarded.push({ frameType: FRAME_FORWARDED, header: header.slice(), plaintext: plaintext.slice() });
    return true;
  }

  /** Takes out the consensus header, then the forwarded records in their order. */
  take(): QueuedRecord | undefined {
    const consensus = this.#consensus;
    this.#consensus = undefined;
    return consensus ?? this.#forwarded.shift();
  }

  clear(): void {
    this.#consensus = undefined;
    this.#forwarded = [];
  }
}
