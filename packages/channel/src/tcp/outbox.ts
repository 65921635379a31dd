/**
 * The sending half of a connection (docs/spec/connection.md §4). A message first waits for room in
 * the window. Then it is kept until the peer confirms it, so that it can be sent again.
 */
import { proveBulk, verifyBulk } from "./bulk.js";
import { type ConnectionError, interrupted } from "./errors.js";
import { costOf, encodeFrame, PIECE_BYTES, type Progress, WINDOW_BYTES } from "./frames.js";

/** The most that waits for the window. Only a program that does not await `send` gets here. */
export const WAITING_BYTES_MAX = 64 * 1024 * 1024;
const EMPTY = new Uint8Array(0);

/** What one frame carries. */
export interface Part {
  readonly plaintext: Uint8Array;
  /** Borrowed from the program. */
  readonly bulk: Uint8Array;
  readonly proof: Uint8Array;
}

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: ConnectionError) => void;
}

interface Outgoing {
  readonly parts: readonly Part[];
  /** 0 for the close, which needs no room. */
  readonly cost: number;
}

export class Outbox {
  readonly #transmit: (parts: readonly Part[]) => void;
  #waiting: (Outgoing & Waiter)[] = [];
  #waitingCost = 0;
  // Invariant: these are the messages after the first `#confirmed` ones, in order.
  #kept: Outgoing[] = [];
  #confirmed = 0;
  #sentCost = 0;
  #takenCost = 0;
  /** Each waits until `count` messages are confirmed. Invariant: the counts ascend. */
  #flushes: (Waiter & { readonly count: number; readonly done: Promise<void> })[] = [];

  /** @param transmit - Gets each message once, in order, when the window has room for it. */
  constructor(transmit: (parts: readonly Part[]) => void) {
    this.#transmit = transmit;
  }

  /** How many messages were accepted and may not have arrived. */
  get unconfirmed(): number {
    return this.#kept.filter(({ cost }) => cost > 0).length;
  }

  get isEmpty(): boolean {
    return this.#kept.length === 0 && this.#waiting.length === 0;
  }

  /** Whether a call of the program waits for the peer. */
  get isAwaited(): boolean {
    return this.#waiting.length > 0 || this.isFlushing;
  }

  get isFlushing(): boolean {
    return this.#flushes.length > 0;
  }

  hasRoom(messageBytes: number): boolean {
    return this.#waitingCost + costOf(messageBytes) <= WAITING_BYTES_MAX;
  }

  /** Resolves when the message has entered the window. It copies `data`, and borrows `bulk`. */
  add(data: Uint8Array, bulk: Uint8Array): Promise<void> {
    const parts: Part[] = [];
    for (let at = 0; at === 0 || at < data.length || at < bulk.length; at += PIECE_BYTES) {
      const slice = bulk.subarray(at, at + PIECE_BYTES);
      const proof = slice.length === 0 ? EMPTY : proveBulk(slice);
      const lengths = { dataBytes: data.length, bulkBytes: bulk.length };
      const plaintext = encodeFrame({ kind: "piece", ...lengths, proof, data: data.subarray(at, at + PIECE_BYTES) });
      parts.push({ plaintext, bulk: slice, proof });
    }
    const cost = costOf(data.length + bulk.length);
    return new Promise((resolve, reject) => this.#enqueue({ parts, cost, resolve, reject }));
  }

  /** Adds the close after all messages. */
  addClose(): void {
    const parts = [{ plaintext: encodeFrame({ kind: "close" }), bulk: EMPTY, proof: EMPTY }];
    this.#enqueue({ parts, cost: 0, resolve: () => undefined, reject: () => undefined });
  }

  /** Resolves when the peer has confirmed all that was added so far. */
  flush(): Promise<void> {
    if (this.isEmpty) return Promise.resolve();
    const count = this.#confirmed + this.#kept.length + this.#waiting.length;
    const last = this.#flushes.at(-1);
    if (last?.count === count) return last.done;
    let waiter: Waiter = { resolve: () => undefined, reject: () => undefined };
    const done = new Promise<void>((resolve, reject) => {
      waiter = { resolve, reject };
    });
    this.#flushes.push({ ...waiter, count, done });
    return done;
  }

  /**
   * Whether the peer's report is possible: it confirms no more than was sent, and no less than
   * before.
   */
  isPossible({ received, taken }: Progress): boolean {
    const isReceivedPossible = received >= this.#confirmed && received <= this.#confirmed + this.#kept.length;
    return isReceivedPossible && taken >= this.#takenCost && taken <= this.#sentCost;
  }

  /** @returns Whether the peer has made progress. */
  handleProgress(progress: Progress): boolean {
    if (!this.isPossible(progress)) throw interrupted("the other program has confirmed what it cannot have");
    const { received, taken } = progress;
    if (received === this.#confirmed && taken === this.#takenCost) return false;
    this.#kept.splice(0, received - this.#confirmed);
    this.#confirmed = received;
    this.#takenCost = taken;
    const open = this.#flushes.findIndex(({ count }) => count > received);
    for (const { resolve } of this.#flushes.splice(0, open < 0 ? this.#flushes.length : open)) resolve();
    this.#admit();
    return true;
  }

  /** @returns What to send again. Undefined if the program has changed a bulk in the meantime. */
  unconfirmedParts(): readonly Part[] | undefined {
    const parts = this.#kept.flatMap((message) => message.parts);
    return parts.every(({ proof, bulk }) => bulk.length === 0 || verifyBulk(proof, bulk)) ? parts : undefined;
  }

  /** Rejects the messages that wait for the window, and each flush that waits for one of them. */
  rejectWaiting(error: ConnectionError): number {
    const messages = this.#waiting.filter(({ cost }) => cost > 0);
    if (messages.length === 0) return 0;
    const sent = this.#confirmed + this.#kept.length;
    for (const { reject } of [...messages, ...this.#flushes.filter(({ count }) => count > sent)]) reject(error);
    this.#flushes = this.#flushes.filter(({ count }) => count <= sent);
    this.#waiting = this.#waiting.filter(({ cost }) => cost === 0);
    this.#waitingCost = 0;
    this.#admit();
    return messages.length;
  }

  /** Ends all waits, and frees all messages. Without an error, every message has arrived. */
  end(error: ConnectionError | undefined): void {
    for (const { resolve, reject } of [...this.#waiting, ...this.#flushes]) {
      if (error === undefined) resolve();
      else reject(error);
    }
    this.#waiting = [];
    this.#flushes = [];
    this.#kept = [];
  }

  #enqueue(message: Outgoing & Waiter): void {
    this.#waiting.push(message);
    this.#waitingCost += message.cost;
    this.#admit();
  }

  #admit(): void {
    let count = 0;
    for (const next of this.#waiting) {
      if (next.cost > 0 && this.#sentCost - this.#takenCost >= WINDOW_BYTES) break;
      count += 1;
      this.#waitingCost -= next.cost;
      this.#sentCost += next.cost;
      this.#kept.push(next);
      next.resolve();
      this.#transmit(next.parts);
    }
    this.#waiting.splice(0, count);
  }
}
