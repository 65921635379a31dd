/**
 * Decides which time a new entry gets (docs/spec/life.md §4).
 *
 * The ledger's time never runs backwards. So a stamp that is too early heals with the next entry,
 * and one that is too late stops the time until the clocks reach it. In doubt, the earlier time
 * wins. The machine's clock counts only while it is near a time that is known to have come. That is
 * what a majority has confirmed, or else the last stamp, each carried on by the timers' clock.
 *
 * An offset is a time of day minus the timers' clock, in ms. It stays the same while time passes.
 */

/** A comparison with other clocks is right within some seconds. */
export const CLOCKS_DIFFER_MS_MAX = 10_000;

const DAY_MS = 86_400_000;
/** A single node cannot tell a long pause from a wrong clock. It believes a pause up to this. */
const PAUSE_MS_MAX = 5 * 365 * DAY_MS;
/** It believes a longer pause after it has run this long. */
const PAUSE_TRIAL_MS = 600_000;
/** A single node believes a leap that has lasted for this part of its size, or for a day. */
const LEAP_TRIAL_SHARE = 0.01;
/** An earlier time comes from a clock that was never set, so it cannot refute a later one. */
const PLAUSIBLE_FROM_MS = Date.UTC(2020, 0, 1);
/** A primary that would stamp an old time first waits this long for a comparison. */
const COMPARISON_WAIT_MS = 2_000;

/**
 * The latest time that the clocks of a majority have reached, as ms ahead of this node's clock.
 * Nodes that have not answered make it a range, which is infinite if they are a majority.
 */
export interface MajorityTime {
  readonly leastMs: number;
  readonly mostMs: number;
}

export interface ClockedLedger {
  /** The time of the newest stamp, committed or not. */
  lastTime(): number | undefined;
  /** Whether this node is the only voter. */
  isAlone(): boolean;
}

const UNKNOWN = Number.NEGATIVE_INFINITY;

export class LedgerClock {
  readonly #ledger: ClockedLedger;
  /** The offset of the machine's clock. */
  #own = 0;
  /** The offset of a time that has come. */
  #known = UNKNOWN;
  /** Otherwise `#known` rests only on the last stamp, which can be of any age. */
  #isConfirmed = false;
  /** What the last comparison has found. Undefined if the clock was set since then. */
  #majority: MajorityTime | undefined;
  /** A host that compares no clocks vouches for its own. */
  #host: "unheard" | "vouches" | "compares" = "unheard";
  /** Since when this primary doubts its clock, by the timers' clock. */
  #doubtedMs: number | undefined;
  #hasWaited = false;
  #trialEndMs = Number.POSITIVE_INFINITY;
  /** The timers' clock at the last turn. */
  #turnMs = 0;

  constructor(ledger: ClockedLedger) {
    this.#ledger = ledger;
  }

  /** The time for a stamp, in ms since 1970. The last stamp may be later. */
  time(nowMs: number): number {
    // Only the entry that founds or recovers a service comes before the host's first word. A
    // recovery with an early time would hide the period in which writes may be missing.
    if (this.#host === "unheard") return Math.max(0, nowMs + this.#own);
    return Math.max(0, nowMs + this.#offset(this.#isConfirmed ? this.#known : this.#carried(nowMs), nowMs));
  }

  /** When a single node will believe its clock, by the timers' clock. It needs a turn then. */
  get waitUntilMs(): number {
    return this.#trialEndMs;
  }

  /** Whether the machine's clock shows a later time than the ledger may take. */
  get isDoubted(): boolean {
    return this.#offset(this.#known, this.#turnMs) < this.#own;
  }

  /** Whether a comparison is about to bring a much better time, so that writes should wait. */
  get awaitsComparison(): boolean {
    if (this.#majority !== undefined || this.#hasWaited || this.#host !== "compares") return false;
    return (this.#known === UNKNOWN || this.isDoubted) && !this.#ledger.isAlone();
  }

  /**
   * How far the next stamp is ahead of the best guess of the true time. That guess is this clock,
   * unless a majority contradicts it. A negative number means that the ledger is held back.
   */
  aheadMs(nowMs: number): number {
    const { leastMs, mostMs } = this.#majority ?? { leastMs: 0, mostMs: 0 };
    const guess = nowMs + this.#own + clamp(0, leastMs, mostMs);
    return Math.max(this.time(nowMs), this.#ledger.lastTime() ?? 0) - Math.max(0, guess);
  }

  /** @param sleptMs - This part of the change is time in which the timers stood still. */
  handleClock(offset: number, sleptMs: number): void {
    if (this.#host === "unheard") this.#host = "vouches";
    // A clock that is merely corrected a little does not begin its trial anew.
    if (Math.abs(offset - this.#own - sleptMs) > CLOCKS_DIFFER_MS_MAX) {
      this.#doubtedMs = undefined;
      this.#hasWaited = false;
    }
    this.#own = offset;
    this.#known += sleptMs;
    this.#majority = undefined;
  }

  /** @param majority - Undefined while the host compares. */
  handleComparison(majority: MajorityTime | undefined, nowMs: number): void {
    this.#host = "compares";
    if (majority?.leastMs === UNKNOWN) return;
    this.#majority = majority;
    if (majority === undefined) return;
    const before = this.#isConfirmed ? this.#known : Math.min(this.#own, this.#carried(nowMs));
    this.#known = clamp(before, this.#own + majority.leastMs, this.#own + majority.mostMs);
    this.#isConfirmed = true;
  }

  /** Call this at the end of each turn. */
  handleTurn(nowMs: number, leads: boolean): void {
    this.#turnMs = nowMs;
    this.#trialEndMs = Number.POSITIVE_INFINITY;
    if (this.#host !== "compares") return;
    if (!this.#isConfirmed) this.#known = this.#carried(nowMs);
    const isAlone = this.#ledger.isAlone();
    const isWaiting = leads && (this.isDoubted || this.#known === UNKNOWN);
    this.#doubtedMs = isWaiting ? (this.#doubtedMs ?? nowMs) : undefined;
    const waitedMs = nowMs - (this.#doubtedMs ?? nowMs);
    this.#hasWaited = waitedMs >= COMPARISON_WAIT_MS;
    if (!isAlone) return;
    this.#majority = undefined;
    // A clock that is behind the ledger confirms nothing. It may still be set after the start.
    if (this.#own < this.#known - CLOCKS_DIFFER_MS_MAX) return;
    const leapTrialMs = Math.min(DAY_MS, LEAP_TRIAL_SHARE * (this.#own - this.#known));
    const leftMs = Math.ceil(this.#isConfirmed ? leapTrialMs : PAUSE_TRIAL_MS) - waitedMs;
    if (this.isDoubted && leftMs > 0) {
      this.#trialEndMs = nowMs + leftMs;
      return;
    }
    this.#known = this.#own;
    this.#isConfirmed = true;
  }

  #carried(nowMs: number): number {
    return Math.max(this.#known, (this.#ledger.lastTime() ?? UNKNOWN) - nowMs);
  }

  #offset(known: number, nowMs: number): number {
    const leapMs = this.#own - known;
    if (this.#host === "vouches" || known === UNKNOWN || Math.abs(leapMs) <= CLOCKS_DIFFER_MS_MAX) return this.#own;
    if (leapMs < 0) return this.#majority === undefined ? this.#own : known;
    const isPlausible = (!this.#isConfirmed && leapMs <= PAUSE_MS_MAX) || nowMs + known < PLAUSIBLE_FROM_MS;
    return isPlausible && this.#ledger.isAlone() ? this.#own : known;
  }
}

function clamp(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most);
}
