/**
 * Decides when a client's call runs, whether it came by HTTP, in a session, or from a backup
 * (docs/spec/node.md §6.1).
 *
 * A node has one thread. While it runs calls, it sends no heartbeat and reads no acknowledgement.
 * So calls get only a part of each turn, and the others wait here. A call that has waited too long
 * is refused before it has run, so its client can safely send it again.
 *
 * Each sender has a lane, and the lanes take turns. So a sender that floods the node makes its own
 * calls wait, and hardly those of others.
 */
import { YoungMap } from "@sealane/wire/session";
import { overloaded } from "../../base/errors.js";
import { type Answer, NO_CLIENT, refusal } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";

/** No call begins later than this after the first one of its turn. It is a tenth of a heartbeat. */
export const TURN_MS_MAX = 10;
/** With a host that does not tell the time between two calls, this many begin in a turn. */
export const TURN_CALLS_MAX = 64;
/** With such a host, no further call begins after this many bytes, because JSON takes time too. */
export const TURN_BYTES_MAX = 256 * 1024;
/** A refusal takes time too. This many take a few ms. */
export const TURN_REFUSALS_MAX = 1_024;
/** Waiting calls take this much memory together. Further ones are refused. */
export const QUEUED_BYTES_MAX = 64 * 1024 * 1024;
/** The memory of a waiting call, besides its texts and its body. */
const CALL_OBJECTS_BYTES = 512;

/** Calls of one lane begin in the order in which they came. */
export type Lane = string | number;

export interface QueuedCall {
  /** The id of the request, for `cancel`. */
  readonly id: number;
  /** The length of its texts and its body. */
  readonly bytes: number;
  readonly arrivedMs: number;
  /** Whether it must wait even if the turn has time left. The rest of its lane waits behind it. */
  isHeld(nowMs: number): boolean;
  begin(nowMs: number): void;
  /** The call never begins. */
  refuse(answer: Answer): void;
}

export class CallQueue {
  readonly #waitMsMax: number;
  /** In the order in which they take their turns. Invariant: no list is empty. */
  readonly #lanes = new Map<Lane, QueuedCall[]>();
  /** By the id of each waiting call that has a client at this node. */
  readonly #laneOf = new YoungMap<number, Lane>();
  #bytes = 0;
  #shed = 0;
  /** When the first call of this turn began. */
  #turnBeganMs: number | undefined;
  /** When the last turn ended, and when the oldest call that it left had arrived. */
  #turnEndedMs = 0;
  #oldestMs = Number.POSITIVE_INFINITY;

  /** @param waitMsMax - A call that has waited for this long is refused at the end of the turn. */
  constructor(waitMsMax: number) {
    this.#waitMsMax = waitMsMax;
  }

  get queue(): readonly QueueState[] {
    const waitedMs = Math.min(Math.max(0, this.#turnEndedMs - this.#oldestMs), this.#waitMsMax);
    return [
      { name: "session_bytes", length: this.#bytes, limit: QUEUED_BYTES_MAX },
      { name: "waited_ms", length: waitedMs, limit: this.#waitMsMax },
    ];
  }

  /** What ends the wait of a held call is an input, and brings a turn by itself. */
  get waitUntilMs(): number {
    if (this.#lanes.size === 0) return Number.POSITIVE_INFINITY;
    return this.#nextLane(this.#turnEndedMs) === undefined ? this.#oldestMs + this.#waitMsMax : 0;
  }

  get isEmpty(): boolean {
    return this.#lanes.size === 0;
  }

  add(lane: Lane, call: QueuedCall): void {
    const bytes = this.#bytes + CALL_OBJECTS_BYTES + call.bytes;
    if (bytes > QUEUED_BYTES_MAX) {
      this.#shed += 1;
      call.refuse(QUEUE_FULL);
      return;
    }
    this.#bytes = bytes;
    if (call.id !== NO_CLIENT) this.#laneOf.set(call.id, lane);
    const calls = this.#lanes.get(lane);
    if (calls === undefined) this.#lanes.set(lane, [call]);
    else calls.push(call);
  }

  /** Whether `work` would begin a call. */
  hasWork(nowMs: number): boolean {
    return this.#lanes.size > 0 && this.#hasTime(nowMs) && this.#nextLane(nowMs) !== undefined;
  }

  /** Begins the next call, if this turn has time for it. @returns that call. */
  work(nowMs: number): QueuedCall | undefined {
    const lane = this.#hasTime(nowMs) ? this.#nextLane(nowMs) : undefined;
    const call = lane === undefined ? undefined : this.#take(lane, 0);
    if (lane === undefined || call === undefined) return undefined;
    const rest = this.#lanes.size > 1 ? this.#lanes.get(lane) : undefined;
    if (rest !== undefined) {
      this.#lanes.delete(lane);
      this.#lanes.set(lane, rest); // after the others
    }
    this.#turnBeganMs ??= nowMs;
    call.begin(nowMs);
    return call;
  }

  /**
   * Ends a turn. It begins the calls that the host has left, and refuses those that have waited too
   * long. A host that hands in `work` leaves none for which there is time.
   */
  handleFlush(nowMs: number): void {
    for (let calls = 0, bytes = 0; calls < TURN_CALLS_MAX && bytes < TURN_BYTES_MAX; calls++) {
      const call = this.#lanes.size === 0 ? undefined : this.work(nowMs);
      if (call === undefined) break;
      bytes += call.bytes;
    }
    let refusals = 0;
    this.#oldestMs = Number.POSITIVE_INFINITY;
    for (const [lane, calls] of this.#lanes) {
      const isLate = ({ arrivedMs }: QueuedCall): boolean => arrivedMs + this.#waitMsMax <= nowMs;
      while (calls[0] !== undefined && isLate(calls[0]) && refusals++ < TURN_REFUSALS_MAX) {
        this.#shed += 1;
        this.#take(lane, 0)?.refuse(WAITED_TOO_LONG);
      }
      this.#oldestMs = Math.min(this.#oldestMs, calls[0]?.arrivedMs ?? this.#oldestMs);
    }
    this.#turnBeganMs = undefined;
    this.#turnEndedMs = nowMs;
  }

  /** @returns how many calls were refused for lack of time or room, since this was last asked. */
  takeShed(): number {
    const shed = this.#shed;
    this.#shed = 0;
    return shed;
  }

  /** Forgets a call whose client has gone. @returns false if the call does not wait here. */
  cancel(id: number): boolean {
    const lane = this.#laneOf.get(id);
    if (lane === undefined) return false;
    const index = this.#lanes.get(lane)?.findIndex((call) => call.id === id) ?? -1;
    return index >= 0 && this.#take(lane, index) !== undefined;
  }

  refuseAll(answer: Answer): void {
    const calls = [...this.#lanes.values()].flat();
    this.#lanes.clear();
    this.#laneOf.clear();
    this.#bytes = 0;
    for (const call of calls) call.refuse(answer);
  }

  #hasTime(nowMs: number): boolean {
    return nowMs - (this.#turnBeganMs ?? nowMs) < TURN_MS_MAX;
  }

  #nextLane(nowMs: number): Lane | undefined {
    for (const [lane, [first]] of this.#lanes) if (first?.isHeld(nowMs) === false) return lane;
    return undefined;
  }

  #take(lane: Lane, index: number): QueuedCall | undefined {
    const calls = this.#lanes.get(lane) ?? [];
    const call = index === 0 ? calls.shift() : calls.splice(index, 1)[0];
    if (calls.length === 0) this.#lanes.delete(lane);
    if (call === undefined) return undefined;
    this.#bytes -= CALL_OBJECTS_BYTES + call.bytes;
    this.#laneOf.delete(call.id);
    return call;
  }
}

const QUEUE_FULL = refusal(overloaded("Too many requests wait for this node. This one has not run."));
const WAITED_TOO_LONG = refusal(overloaded("This node has more work than it can do. This request has not run."));
