/** What the host has said about the node's machine: its clock, its disk, and whether it stays. */
import type { DiskState } from "@sealane/wire/api";
import type { Outputs } from "../../base/outputs.js";
import { CLOCKS_DIFFER_MS_MAX, type ClockedLedger, LedgerClock, type MajorityTime } from "./ledger-clock.js";

const NO_LEDGER: ClockedLedger = { lastTime: () => undefined, isAlone: () => true };

export class Machine {
  readonly #outputs: Outputs;
  #disk: DiskState = "ok";
  #isLeaving = false;
  /** How far the time of day is ahead of the timers' clock. */
  #aheadMs = 0;
  #aheadOfOthersMs: number | undefined = 0;
  /** Whether this clock may be the right one, because as many clocks are for it as against it. */
  #isTie = false;
  #said: "right" | "tie" | "wrong" = "right";
  readonly #ledgerClock: LedgerClock;

  constructor(outputs: Outputs, ledger = NO_LEDGER) {
    this.#outputs = outputs;
    this.#ledgerClock = new LedgerClock(ledger);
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
    return this.#aheadOfOthersMs !== undefined && !this.#hasWrongClock && !this.#ledgerClock.isDoubted;
  }

  /**
   * The time of day, in ms since 1970. People set that clock, so it may jump, and it may be wrong
   * by years. Only dates that people read or agree on may depend on it.
   * @param nowMs - The timers' clock, which never jumps.
   */
  timeOfDay(nowMs: number): number {
    return Math.max(0, nowMs + this.#aheadMs);
  }

  /** The time of day that a majority has confirmed, in ms since 1970. Only it enters a stamp. */
  agreedTime(nowMs: number): number {
    return this.#ledgerClock.time(nowMs);
  }

  get waitUntilMs(): number {
    return this.#ledgerClock.waitUntilMs;
  }

  /** Whether writes should wait a moment, because their stamps would be far too early. */
  get awaitsTime(): boolean {
    return this.#ledgerClock.awaitsComparison;
  }

  /** How far the ledger's time is ahead of the clocks. It is negative while it is held back. */
  ledgerAheadMs(nowMs: number): number {
    return Math.round(this.#ledgerClock.aheadMs(nowMs));
  }

  /** @returns when the timers' clock will show this time of day. */
  timerAt(timeOfDay: number): number {
    return timeOfDay - this.#aheadMs;
  }

  /** @param clocks - How many were compared. Of only two, nobody knows which one is wrong. */
  avoidsLeading(clocks: number): boolean {
    if (this.#disk !== "ok" || this.#isLeaving) return true;
    return this.#hasWrongClock && !this.#isTie && clocks > 2;
  }

  handleDisk(state: DiskState): void {
    this.#disk = state;
  }

  handleLeave(): void {
    this.#isLeaving = true;
  }

  handleClock(wallMs: number, nowMs: number, sleptMs = 0): void {
    this.#aheadMs = wallMs - nowMs;
    this.#ledgerClock.handleClock(this.#aheadMs, sleptMs);
  }

  handleTurn(nowMs: number, leads: boolean): void {
    this.#ledgerClock.handleTurn(nowMs, leads);
  }

  handleComparison(aheadMs: number | undefined, nowMs: number, majority?: MajorityTime): void {
    this.#aheadOfOthersMs = aheadMs;
    const found = aheadMs === undefined ? undefined : (majority ?? { leastMs: -aheadMs, mostMs: -aheadMs });
    this.#ledgerClock.handleComparison(found, nowMs);
    if (aheadMs === undefined || found === undefined) return;
    const isOpen = found.leastMs <= CLOCKS_DIFFER_MS_MAX && found.mostMs >= -CLOCKS_DIFFER_MS_MAX;
    // Silence changes no result.
    if (Number.isFinite(found.leastMs)) this.#isTie = isOpen;
    const wrong = this.#isTie ? "tie" : "wrong";
    const said = this.#hasWrongClock ? wrong : "right";
    if (said !== this.#said)
      this.#outputs.observe?.({ type: "clock", aheadMs, ...(said === "tie" && { isTie: true }) });
    this.#said = said;
  }

  get #hasWrongClock(): boolean {
    return Math.abs(this.#aheadOfOthersMs ?? 0) > CLOCKS_DIFFER_MS_MAX;
  }
}
