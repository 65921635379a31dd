/** Runs the features of a node, in the order of their list. */
import type { QueueState } from "../base/vitals.js";
import type { Actions, CoreEvent, Duty, Feature, JoinerCheck, Waiting } from "./feature.js";
import type { ReplicatedLog } from "./log/replicated-log.js";
import type { Machine } from "./state/machine.js";

type Listener = (event: CoreEvent, nowMs: number) => void;

export class FeatureList {
  readonly actions: Actions;
  /** A joiner must pass the checks of all features. */
  readonly admit: JoinerCheck;
  readonly #log: ReplicatedLog;
  readonly #machine: Machine;
  readonly #listeners = new Map<string, Listener[]>();
  readonly #duties: readonly Duty[];
  readonly #waiting: readonly Waiting[];

  constructor(log: ReplicatedLog, machine: Machine, features: readonly Feature[]) {
    this.#log = log;
    this.#machine = machine;
    this.actions = Object.assign({}, ...features.map(({ actions }) => actions));
    const checks = features.flatMap(({ admit = [] }) => admit);
    this.admit = {
      checkRequest: (...asked) => void checks.map((check) => check.checkRequest(...asked)),
      checkBallot: (...asked) => Object.assign({}, ...checks.map((check) => check.checkBallot(...asked))),
      checkFirst: (tx) => Object.assign({}, ...checks.map((check) => check.checkFirst(tx))),
      allowsReturn: (reader) => checks.some((check) => check.allowsReturn(reader)),
    };
    this.#duties = features.flatMap(({ duties = [] }) => duties);
    this.#waiting = features.flatMap(({ waiting = [] }) => waiting);
    for (const [type, listener] of features.flatMap(({ on = {} }) => Object.entries(on))) {
      // `tell` gives a listener only the events of its type.
      this.#listeners.set(type, [...(this.#listeners.get(type) ?? []), listener as Listener]);
    }
  }

  get queues(): readonly QueueState[] {
    return this.#waiting.flatMap(({ queue = [] }) => queue);
  }

  get waitUntilMs(): number {
    let untilMs = Number.POSITIVE_INFINITY;
    // Until V8 has optimised a loop with `of`, each of its steps makes an object.
    for (let index = 0; index < this.#waiting.length; index++)
      untilMs = Math.min(untilMs, this.#waiting[index]?.waitUntilMs ?? untilMs);
    if (!this.#log.acceptsWrites) return untilMs;
    for (const duty of this.#duties) {
      const { dueAt } = duty;
      if (dueAt !== undefined && !this.#rests(duty)) untilMs = Math.min(untilMs, this.#machine.timerAt(dueAt));
    }
    return untilMs;
  }

  tell(event: CoreEvent, nowMs: number): void {
    if (event.type === "tick") for (const part of this.#waiting) part.handleTick?.(nowMs);
    const listeners = this.#listeners.get(event.type) ?? [];
    for (let index = 0; index < listeners.length; index++) listeners[index]?.(event, nowMs);
  }

  /** Writes what the features have due. This is the only place that asks whether they may. */
  write(nowMs: number): void {
    const log = this.#log;
    if (log.standing.role !== "primary") {
      for (const duty of this.#duties) duty.handleNoPrimary?.();
      return;
    }
    for (const duty of this.#duties) {
      if (!log.acceptsWrites || this.#rests(duty)) continue;
      const writeSet = duty.take(log.store, this.#machine.timeOfDay(nowMs), nowMs);
      if (writeSet.length > 0) log.append(writeSet, nowMs);
    }
  }

  #rests({ needsClock = false }: Duty): boolean {
    return needsClock && !this.#machine.hasRightClock;
  }
}
