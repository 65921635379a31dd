/**
 * Gives the core its time. If somebody has set the clock of the machine, it tells the core first,
 * and compares that clock with those of the other nodes.
 */
import type { NodeCore } from "../core/node-core.js";
import { type ClockWatchParts, clockWatch } from "./clock-watch.js";
import { type Clock, sleepMeter } from "./shared/clock.js";

/** The core learns the time of day again when somebody has changed it by this many ms. */
const CLOCK_STEP_MS = 1_000;

export interface TimeKeeperParts extends Omit<ClockWatchParts, "onCompared"> {
  /** The time of day of a test. Nobody compares it. */
  readonly given: (() => number) | undefined;
  /** Whether the node knows which other nodes exist. */
  readonly mayCompare: () => boolean;
  /** Calls `input` with the result of `now`, and lets a turn follow. */
  readonly give: (input: (core: NodeCore, timerMs: number) => void) => void;
}

export function timeKeeper(clock: Clock, { given, mayCompare, give, ...asking }: TimeKeeperParts) {
  /** The time of day minus the clock for timers, as the core knows it. At first they are equal. */
  let offsetMs = 0;
  const sleptMs = sleepMeter();
  const onCompared: ClockWatchParts["onCompared"] = (aheadMs, majority) => {
    const comparedMs = offsetMs;
    // The result says nothing about a clock that was set meanwhile.
    give((core, timerMs) => {
      if (offsetMs === comparedMs) core.handle({ type: "clock-compared", aheadMs, majority }, timerMs);
    });
  };
  const watch = clockWatch({ ...asking, onCompared }, clock);

  /** The core trusts a host that never says that it compares clocks. */
  function start(): void {
    if (given === undefined)
      give((core, timerMs) => core.handle({ type: "clock-compared", aheadMs: undefined }, timerMs));
  }

  function compare(): void {
    if (given === undefined && mayCompare()) void watch.compare();
  }

  /** @returns the time for the next input of the core. */
  function now(core: NodeCore): number {
    const timerMs = clock.nowMs();
    const wallMs = (given ?? clock.timeOfDayMs)();
    if (given !== undefined) core.handle({ type: "clock", wallMs }, timerMs);
    else if (Math.abs(wallMs - timerMs - offsetMs) >= CLOCK_STEP_MS) {
      offsetMs = wallMs - timerMs;
      core.handle({ type: "clock", wallMs, sleptMs: sleptMs() }, timerMs);
      core.handle({ type: "clock-compared", aheadMs: undefined }, timerMs);
      compare();
    }
    return timerMs;
  }

  return { start, compare, now, stop: watch.stop };
}
