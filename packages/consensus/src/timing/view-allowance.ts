/**
 * Limits how far ahead a view may be for a replica to enter it. In Raft a later view always wins.
 * Without a limit, one message signed with a stolen key could use up all view numbers
 * (docs/spec/consensus.md §9.5).
 *
 * Every view up to `FREE_VIEWS` is allowed at any time, so new nodes and nodes that were away catch
 * up at once. Above that, each view costs one step. One step comes back every `STEP_MS`, and a
 * replica keeps at most `STEPS_MAX`. While it refuses views, it may keep more steps, because it may
 * be the one that is behind.
 *
 * The limit also holds when a replica starts an election itself. So correct replicas that hear each
 * other do not get too far apart. Above `FREE_VIEWS` every candidate first asks for pre-votes, and
 * a replica grants one only if it could enter the next view too. Otherwise a candidate would use up
 * each view before the others could follow it.
 */
import { VIEW_MAX, type View, view } from "@sealane/wire";

/**
 * Enough for one election every 5 minutes during 7 months, or two a day during 90 years. A snapshot
 * has room for 16 times as many views.
 */
export const FREE_VIEWS = 65_536;
/**
 * One step comes back in this time. It is CCF's election timeout, and no service needs elections
 * more often. At this rate, 2^31 views last for 340 years.
 */
export const STEP_MS = 5_000;
/** An election may fail a few times in a row, and a replica may miss some. */
export const STEPS_MAX = 60;
/** The most steps that a replica keeps while it refuses views: those of one day. */
const STEPS_BEHIND_MAX = 17_280;
/** A replica may keep more steps for this long after it refused a view. */
const REFUSED_MS = STEPS_MAX * STEP_MS;

/** The highest view that one message can ever make a replica in view `from` enter. */
export function reachOf(from: View): View {
  return reach(from, STEPS_BEHIND_MAX);
}

export class ViewAllowance {
  /**
   * The time at which the allowance had no steps left. It is in the future if the replica has used
   * more steps than it had.
   */
  #emptyMs = Number.NEGATIVE_INFINITY;
  /** When the replica last refused a view. */
  #refusedMs = Number.NEGATIVE_INFINITY;

  /**
   * The replica starts in `view`. Above `FREE_VIEWS` it has no steps: it may have used them
   * before, and an attacker must not gain steps by making it restart.
   */
  handleStart(view: View, nowMs: number): void {
    if (view > FREE_VIEWS) this.#emptyMs = nowMs;
  }

  /** Whether a replica in view `from` may enter `to` because another node is there. */
  admits(from: View, to: View, nowMs: number): boolean {
    return to <= reach(from, this.#steps(nowMs));
  }

  /** Whether a replica in view `from` may enter the next view, as a candidate or as a voter. */
  admitsNext(from: View, nowMs: number): boolean {
    return from < reach(from, this.#steps(nowMs));
  }

  /** The replica has entered view `to`. */
  handleEntered(from: View, to: View, nowMs: number): void {
    const steps = to - Math.max(from, FREE_VIEWS);
    if (steps > 0) this.#emptyMs = this.#emptySince(nowMs) + steps * STEP_MS;
  }

  /** The replica has refused a view. */
  handleRefused(nowMs: number): void {
    this.#emptyMs = this.#emptySince(nowMs);
    this.#refusedMs = nowMs;
  }

  #steps(nowMs: number): number {
    return Math.max(0, Math.floor((nowMs - this.#emptySince(nowMs)) / STEP_MS));
  }

  #emptySince(nowMs: number): number {
    const stepsMax = nowMs - this.#refusedMs < REFUSED_MS ? STEPS_BEHIND_MAX : STEPS_MAX;
    return Math.max(this.#emptyMs, nowMs - stepsMax * STEP_MS);
  }
}

function reach(from: View, steps: number): View {
  return view(Math.min(Math.max(from, FREE_VIEWS) + steps, VIEW_MAX));
}
