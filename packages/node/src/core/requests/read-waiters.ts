/**
 * Linearizable reads that wait. On the primary, they wait until it has confirmed that it still
 * leads. On a backup, they wait until it has committed what the primary had committed. Each one
 * ends in one of three ways: it is ready, the replica refuses it, or its deadline passes. If the
 * replica answers later, nothing happens.
 */
import type { ReadRefusal } from "@sealane/consensus";
import type { Seqno } from "@sealane/wire";
import { overloaded, RequestError } from "../../base/errors.js";
import type { QueueState } from "../../base/vitals.js";
import { OpenRequests } from "./open-requests.js";

export interface ReadWaiter {
  readonly deadlineMs: number;
  /** Called when the committed state is known to be the newest. */
  ready(): void;
  refuse(error: RequestError): void;
}

/** At most this many reads wait. Further ones are refused. */
const READS_MAX = 20_000;

/** What the client of a read can do when no quorum confirms it. */
export const READ_AGAIN = "Send this read again, or add ?consistency=serializable to read what this node knows.";

export class ReadWaiters {
  /** On the primary, by token. */
  readonly #waiters = new OpenRequests<ReadWaiter>();
  /**
   * On a backup. The seqnos ascend, because they are the primary's commits. Even if a message
   * overtakes another one, a read only waits for a later commit than it needs.
   */
  readonly #behind = new OpenRequests<ReadWaiter & { readonly seqno: Seqno }>();

  get waitUntilMs(): number {
    return Math.min(this.#waiters.waitUntilMs, this.#behind.waitUntilMs);
  }

  get queue(): QueueState {
    return { name: "reads", length: this.#waiters.size + this.#behind.size, limit: READS_MAX };
  }

  /** @returns a token. The replica's answer carries it. @throws RequestError `overloaded`. */
  add(waiter: ReadWaiter): number {
    this.#requireRoom();
    return this.#waiters.add(waiter);
  }

  /**
   * Lets a read wait until this backup has committed an entry. Call `handleCommit` next, because it
   * may have done so already.
   * @throws RequestError `overloaded`.
   */
  addBehind(seqno: Seqno, waiter: ReadWaiter): void {
    this.#requireRoom();
    this.#behind.add({ ...waiter, seqno });
  }

  handleCommit(committed: Seqno): void {
    for (const waiter of this.#behind.takeWhile(({ seqno }) => seqno <= committed)) waiter.ready();
  }

  handleReady(token: number): void {
    this.#waiters.take(token)?.ready();
  }

  handleRefused(token: number, reason: ReadRefusal): void {
    this.#waiters.take(token)?.refuse(reason === "too-many" ? TOO_MANY : PRIMARY_CHANGED);
  }

  handleTick(nowMs: number): void {
    for (const waiter of this.#waiters.takeExpired(nowMs)) waiter.refuse(NOT_CONFIRMED);
    for (const waiter of this.#behind.takeExpired(nowMs)) waiter.refuse(BEHIND);
  }

  #requireRoom(): void {
    const { length, limit } = this.queue;
    if (length >= limit) throw TOO_MANY;
  }
}

const TOO_MANY = overloaded("Too many reads wait.");
const PRIMARY_CHANGED = new RequestError(
  "no-primary",
  "The primary changed before it could answer this read. Send it again.",
);
const NOT_CONFIRMED = new RequestError(
  "no-quorum",
  `No quorum confirmed in time that this state is the newest. ${READ_AGAIN}`,
);
const BEHIND = new RequestError(
  "timeout",
  `This node is behind the primary, and did not catch up in time. ${READ_AGAIN}`,
);
