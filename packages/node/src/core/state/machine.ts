/** What the host has said about the node's machine: its clock, its disk, and whether it stays. */
import type { DiskState } from "@sealane/wire/api";
import type { Outputs } from "../../base/outputs.js";

/** A comparison with other clocks is right within some seconds. */
export const CLOCKS_DIFFER_MS_MAX = 10_000;

export class Machine {
  readonly #outputs: Outputs;
  #disk: DiskState = "ok";
  #isLeaving = false;
  /** How far the time of day is ahead of the timers' clock. */
  #aheadMs = 0;
  #aheadOfOthersMs: number | undefined = 0;
  #saidWrongClock = false;
  /** How far the agreed time was ahead of the timers' clock at the last comparison. */
  #agreedAheadMs: number | undefined;

  constructor(outputs: Outputs) {
    this.#outputs = outputs;
  }

  get disk(): DiskState {
    return this.#disk;
  }

  /** How far the clock is ahead of the median of all nodes' clocks. Undefined while unknown. */
  get clockAheadMs(): number | undefined {
    return this.#aheadOfOthersMs;
  }

  /** Whether something may happen because of the time of day. */
  get hasRightClock(): boolean {
    return this.#aheadOfOthersMs !== undefined && !this.#hasWrongClock;
  }

  /**
   * The time of day, in ms since 1970. People set that clock, so it may jump, and it may be wrong
   * by years. Only dates that people read or agree on may depend on it.
   * @param nowMs - The timers' clock, which never jumps.
   */
  timeOfDay(nowMs: number): number {
    return Math.max(0, nowMs + this.#aheadMs);
  }

  /**
   * The time of day as most nodes have it, in ms since 1970. The ledger's time never runs
   * backwards, so one stamp from a clock that is ahead would stop it for as long. A clock that
   * somebody has set counts only after the next comparison.
   */
  agreedTime(nowMs: number): number {
    const isComparing = this.#aheadOfOthersMs === undefined;
    return Math.max(0, nowMs + ((isComparing ? this.#agreedAheadMs : undefined) ?? this.#correctedAheadMs));
  }

  /** @returns when the timers' clock will show this time of day. */
  timerAt(timeOfDay: number): number {
    return timeOfDay - this.#aheadMs;
  }

  /** @param clocks - How many were compared. Of only two, nobody knows which one is wrong. */
  avoidsLeading(clocks: number): boolean {
    return this.#disk !== "ok" || this.#isLeaving || (this.#hasWrongClock && clocks > 2);
  }

  handleDisk(state: DiskState): void {
    this.#disk = state;
  }

  handleLeave(): void {
    this.#isLeaving = true;
  }

  handleClock(wallMs: number, nowMs: number): void {
    this.#aheadMs = wallMs - nowMs;
  }

  handleComparison(aheadMs: number | undefined): void {
    this.#aheadOfOthersMs = aheadMs;
    if (aheadMs !== undefined) this.#agreedAheadMs = this.#correctedAheadMs;
    if (aheadMs === undefined || this.#hasWrongClock === this.#saidWrongClock) return;
    this.#saidWrongClock = this.#hasWrongClock;
    this.#outputs.observe?.({ type: "clock", aheadMs });
  }

  get #correctedAheadMs(): number {
    return this.#aheadMs - (this.#hasWrongClock ? (this.#aheadOfOthersMs ?? 0) : 0);
  }

  get #hasWrongClock(): boolean {
    return Math.abs(this.#aheadOfOthersMs ?? 0) > CLOCKS_DIFFER_MS_MAX;
  }
}
