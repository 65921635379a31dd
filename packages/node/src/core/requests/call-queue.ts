/**
 * Spreads the calls of all sessions over turns. One message can bring a thousand calls, and a
 * thousand clients can send one at the same time. If a node began all of them at once, its other
 * work would wait too long. So each turn begins a few, and the sessions take turns.
 */
import { callBytes } from "@sealane/wire/session";
import type { ClientRequest } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";

/** The most calls that begin in one turn. They take a few ms. */
export const TURN_CALLS_MAX = 64;
/** No further call begins in a turn after this many bytes, because JSON takes time too. */
export const TURN_BYTES_MAX = 256 * 1024;
/** Calls that wait for a later turn take this much memory together. Further ones are refused. */
export const QUEUED_BYTES_MAX = 64 * 1024 * 1024;
/** The memory of a queued call, besides its texts and its body. */
const CALL_OBJECTS_BYTES = 512;

export class CallQueue {
  #callsLeft = TURN_CALLS_MAX;
  #bytesLeft = TURN_BYTES_MAX;
  /** By session, in the order in which they take their turns. Invariant: no list is empty. */
  readonly #queued = new Map<number, ClientRequest[]>();
  #queuedBytes = 0;

  get isEmpty(): boolean {
    return this.#queued.size === 0;
  }

  get queue(): QueueState {
    return { name: "session_bytes", length: this.#queuedBytes, limit: QUEUED_BYTES_MAX };
  }

  /** Takes a call of a session. If it has to wait, `next` returns it later. */
  add(session: number, request: ClientRequest): "begins" | "waits" | "refused" {
    const own = this.#queued.get(session);
    if (own === undefined && this.#takesMore) {
      this.#spend(request);
      return "begins";
    }
    const bytes = this.#queuedBytes + bytesOf(request);
    if (bytes > QUEUED_BYTES_MAX) return "refused";
    this.#queuedBytes = bytes;
    // The body can be a small part of a long message, which should not stay in memory.
    const queued = { ...request, body: request.body.slice() };
    if (own === undefined) this.#queued.set(session, [queued]);
    else own.push(queued);
    return "waits";
  }

  /** Begins a turn. */
  renew(): void {
    this.#callsLeft = TURN_CALLS_MAX;
    this.#bytesLeft = TURN_BYTES_MAX;
  }

  /** @returns the next call that begins in this turn, if any. */
  next(): ClientRequest | undefined {
    if (!this.#takesMore) return undefined;
    for (const [session, own] of this.#queued) {
      const request = own.shift();
      this.#queued.delete(session);
      if (own.length > 0) this.#queued.set(session, own); // behind the others
      if (request === undefined) continue;
      this.#queuedBytes -= bytesOf(request);
      this.#spend(request);
      return request;
    }
    return undefined;
  }

  /** The session has ended. Its calls never begin. */
  forget(session: number): void {
    for (const request of this.#queued.get(session) ?? []) this.#queuedBytes -= bytesOf(request);
    this.#queued.delete(session);
  }

  get #takesMore(): boolean {
    return this.#callsLeft > 0 && this.#bytesLeft > 0;
  }

  #spend({ body }: ClientRequest): void {
    this.#callsLeft -= 1;
    this.#bytesLeft -= body.length;
  }
}

function bytesOf({ method, path, headers = {}, body }: ClientRequest): number {
  return CALL_OBJECTS_BYTES + callBytes({ method, path, headers, body });
}
