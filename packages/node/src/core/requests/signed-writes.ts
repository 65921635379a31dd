/**
 * Writes that begin with the check of a signature, such as members' ballots. Anyone can send them
 * with a wrong signature, and a check takes as long as a hundred other writes. So the primary
 * begins only a few in each turn, and the others wait.
 */
import type { View } from "@sealane/wire";
import { overloaded, RequestError } from "../../base/errors.js";
import { type Answering, guard } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";

/** Together these keep the node busy for up to 10 ms. */
export const CHECKED_PER_TURN_MAX = 4;
/** At most this many writes wait. Further ones are refused. */
export const SIGNED_WAITING_MAX = 256;
/** The longest body. A ballot with the two keys of a new member has 3 KB. */
export const SIGNED_BODY_BYTES_MAX = 64 * 1024;

export interface SignedWrite {
  /**
   * The view in which this node took the write, as its primary. It must not begin in a later one.
   */
  readonly view: View;
  readonly answer: Answering;
  readonly begin: (nowMs: number) => void;
}

export class SignedWrites {
  readonly #waiting: SignedWrite[] = [];
  #checkedThisTurn = 0;

  /** The next turn continues. */
  get waitUntilMs(): number {
    return this.#waiting.length > 0 ? 0 : Number.POSITIVE_INFINITY;
  }

  get queue(): QueueState {
    return { name: "ballots", length: this.#waiting.length, limit: SIGNED_WAITING_MAX };
  }

  /** @throws RequestError `too-large`, `overloaded`. */
  add(write: SignedWrite, bodyBytes: number, nowMs: number): void {
    if (bodyBytes > SIGNED_BODY_BYTES_MAX) {
      throw new RequestError("too-large", `The body is too large. The limit here is ${SIGNED_BODY_BYTES_MAX} bytes.`);
    }
    if (this.#waiting.length >= SIGNED_WAITING_MAX) throw overloaded("Too many signatures wait to be checked.");
    this.#waiting.push(write);
    this.#advance(write.view, nowMs);
  }

  /**
   * Begins the next writes. Call this once in each turn.
   * @param view - The view in which this node is the primary now; undefined if it is not.
   */
  handleFlush(view: View | undefined, nowMs: number): void {
    this.#checkedThisTurn = 0;
    this.#advance(view, nowMs);
  }

  #advance(view: View | undefined, nowMs: number): void {
    while (this.#checkedThisTurn < CHECKED_PER_TURN_MAX) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      guard(next.answer, () => {
        if (next.view !== view) throw primaryChanged();
        this.#checkedThisTurn += 1;
        next.begin(nowMs);
      });
    }
  }
}

/** A request is forwarded at most once, and only in one view (docs/spec/ledger.md §13). */
export function primaryChanged(): RequestError {
  const message = "The primary changed before this request arrived. The request had no effect. Send it again.";
  return new RequestError("no-primary", message);
}
