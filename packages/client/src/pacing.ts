/**
 * Limits how many attempts a client has at the nodes, as TCP limits its packets. The limit halves
 * when attempts fail, and grows while answers come quickly. Further calls wait here, where they
 * cost the service nothing and are in no doubt. So a client slows down for a service that has too
 * much to do, and does not send everything again at once after a failover.
 */
import { SESSION_CALLS_MAX } from "@sealane/wire/session";
import type { Clock } from "./clock.js";
import { Chance, coarse, type Deadline, type Waits } from "./waits.js";

/** The limit is in places. An attempt takes one, and one more for so many bytes of its body. */
const PLACE_BYTES = 8 * 1024;
export const PLACES_MIN = 8;
/** A session sends no more. Further attempts would wait in it, where no limit could reach them. */
export const PLACES_MAX = SESSION_CALLS_MAX;
/** An answer that takes this much longer than the fastest one has waited in a queue. */
const QUEUED_MS = 250;

/** What an attempt holds while it is under way. */
export interface Permit {
  readonly places: number;
  readonly sinceMs: number;
  /** How often the limit had been lowered. Attempts that fail together lower it once. */
  readonly round: number;
}

/** For an attempt that does not count. Its outcome changes nothing. */
export const NO_PLACE: Permit = { places: 0, sinceMs: Number.NEGATIVE_INFINITY, round: -1 };

/** An attempt has `failed` if the service could not answer it, and another one may succeed. */
export type Outcome = "answered" | "failed" | "abandoned";

export class Pacing {
  readonly #clock: Clock;
  readonly #waits: Waits;
  #limit = PLACES_MAX;
  #taken = 0;
  #round = 0;
  #fastestMs = Number.POSITIVE_INFINITY;
  readonly #urgent = new Line();
  readonly #ordinary = new Line();

  constructor(clock: Clock, waits: Waits) {
    this.#clock = clock;
    this.#waits = waits;
  }

  /** @returns undefined if the attempt has to wait. Calls wait only while all places are taken. */
  enter(bodyBytes: number): Permit | undefined {
    return this.#taken < this.#limit ? this.#permit(bodyBytes) : undefined;
  }

  /**
   * @param isUrgent - It goes before the calls that have not been sent yet.
   * @returns undefined at the deadline.
   * @throws {ClientError} `aborted`
   */
  async wait(bodyBytes: number, isUrgent: boolean, deadline: Deadline): Promise<Permit | undefined> {
    const waiter = new Waiter(bodyBytes, coarse(deadline));
    const line = isUrgent ? this.#urgent : this.#ordinary;
    const permitted = this.#waits.add(waiter);
    line.waiters.add(waiter);
    try {
      return await permitted;
    } finally {
      line.waiters.delete(waiter);
    }
  }

  leave({ places, sinceMs, round }: Permit, outcome: Outcome): void {
    if (outcome === "answered") {
      const tookMs = this.#clock.nowMs() - sinceMs;
      this.#fastestMs = Math.min(this.#fastestMs, tookMs);
      const growth = tookMs < this.#fastestMs + QUEUED_MS ? places : places / this.#limit;
      this.#limit = Math.min(PLACES_MAX, this.#limit + growth);
    } else if (outcome === "failed" && round === this.#round) {
      this.#round += 1;
      this.#limit = Math.max(PLACES_MIN, Math.min(this.#limit, this.#taken) / 2);
    }
    this.#taken -= places;
    while (this.#taken < this.#limit) {
      const next = this.#urgent.take() ?? this.#ordinary.take();
      if (next === undefined) return;
      if (next.isOpen) next.resolve(this.#permit(next.bodyBytes));
    }
  }

  #permit(bodyBytes: number): Permit {
    const places = 1 + Math.floor(bodyBytes / PLACE_BYTES);
    this.#taken += places;
    return { places, sinceMs: this.#clock.nowMs(), round: this.#round };
  }
}

class Waiter extends Chance<Permit> {
  readonly bodyBytes: number;

  constructor(bodyBytes: number, deadline: Deadline) {
    super(deadline);
    this.bodyBytes = bodyBytes;
  }
}

/** Waiters in the order in which they came. Each can leave at any time. */
class Line {
  readonly waiters = new Set<Waiter>();
  /** A new iterator would have to skip all places that were emptied before. This one never ends. */
  readonly #cursor = this.waiters.values();

  take(): Waiter | undefined {
    const waiter = this.waiters.size === 0 ? undefined : this.#cursor.next().value;
    if (waiter !== undefined) this.waiters.delete(waiter);
    return waiter;
  }
}
