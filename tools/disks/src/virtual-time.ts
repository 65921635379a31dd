/**
 * A clock for code that uses promises. It fires one timer, lets all promises settle, and then jumps
 * to the next timer. The code under test waits for nothing else, so a seed decides its whole run.
 */
import { setImmediate as settle } from "node:timers/promises";
import type { Clock } from "@sealane/node/internal";

/** The first of January 2030. */
const START_MS = 1_893_456_000_000;
/** A turn takes a little time, so that a loop of turns cannot stop the clock. */
const TURN_MS = 1 / 32;

interface Timer {
  readonly dueMs: number;
  run: (() => void) | undefined;
}

/** Something else that has its own queue of events. */
export interface Schedule {
  readonly nextDueMs: number | undefined;
  advance(nowMs: number): unknown;
}

/** The clock of one process. Nothing of a process runs after its end. */
export interface ProcessClock extends Clock {
  readonly hasEnded: boolean;
  end(): void;
}

export class VirtualTime {
  /** Since the start of the run. */
  elapsedMs = 0;
  readonly #network: Schedule;
  /** The latest comes first. Timers with the same time fire in the order in which they were set. */
  readonly #timers: Timer[] = [];

  constructor(network: Schedule) {
    this.#network = network;
  }

  after(delayMs: number, run: () => void): () => void {
    const timer: Timer = { dueMs: this.elapsedMs + Math.max(delayMs, TURN_MS), run };
    this.#timers.splice(this.#timers.findLastIndex(({ dueMs }) => dueMs > timer.dueMs) + 1, 0, timer);
    return () => {
      timer.run = undefined;
    };
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /** @returns undefined if the work takes longer. */
  within<T>(limitMs: number, work: Promise<T>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const cancel = this.after(limitMs, () => resolve(undefined));
      work.then(resolve, reject).finally(cancel);
    });
  }

  newProcess(): ProcessClock {
    const fineMs = (): number => START_MS + this.elapsedMs;
    const nowMs = (): number => Math.floor(fineMs());
    const clock = {
      hasEnded: false,
      end(): void {
        clock.hasEnded = true;
      },
      fineMs,
      nowMs,
      timeOfDayMs: nowMs,
      after: (delayMs: number, run: () => void) => this.after(delayMs, () => clock.hasEnded || run()),
      soon: (run: () => void): void => void clock.after(0, run),
    };
    return clock;
  }

  /** Lets time pass until the work has ended. */
  async run<T>(work: Promise<T>): Promise<T> {
    let hasEnded = false;
    const end = (): void => {
      hasEnded = true;
    };
    work.then(end, end);
    for (await settleAll(); !hasEnded; await settleAll()) this.#fireNext();
    return work;
  }

  #fireNext(): void {
    while (this.#timers.length > 0 && this.#timers.at(-1)?.run === undefined) this.#timers.pop();
    const timerMs = this.#timers.at(-1)?.dueMs;
    if (timerMs === undefined) throw new Error("the run waits for something that has no deadline");
    this.elapsedMs = Math.min(timerMs, Math.max(this.elapsedMs, this.#network.nextDueMs ?? timerMs));
    this.#network.advance(this.elapsedMs);
    if (this.elapsedMs === timerMs) this.#timers.pop()?.run?.();
  }
}

/** A node loads some modules when it first needs them. Time stands still for that. */
async function settleAll(): Promise<void> {
  do await settle();
  while (process.getActiveResourcesInfo().some((name) => name.endsWith("Req") || name.startsWith("FSReq")));
}
