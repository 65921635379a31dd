/**
 * Holds questions about a time that is about to come. A caller whose clock is a little ahead asks
 * such a question when it means "now".
 */
import { overloaded, RequestError } from "../../base/errors.js";
import { guard, refusal } from "../../base/request.js";
import type { Waiting, WaitingClient } from "../feature.js";
import { CLOCKS_DIFFER_MS_MAX } from "../state/ledger-clock.js";
import type { Machine } from "../state/machine.js";
import type { NotYetError } from "./past.js";
import { QUESTIONS_MAX } from "./searches.js";

/** This is less than a client's time limit for one attempt. */
const WAIT_MS_MAX = CLOCKS_DIFFER_MS_MAX + 1_000;
/** The time can also come with a comparison of the clocks, so the node looks this often. */
const LOOK_EVERY_MS = 250;

interface Early {
  readonly time: number;
  readonly deadlineMs: number;
  readonly client: WaitingClient;
  ask(nowMs: number): void;
}

export class EarlyQuestions implements Waiting {
  readonly #machine: Machine;
  /** By request id. */
  readonly #held = new Map<number, Early>();
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  get waitUntilMs(): number {
    return this.#dueMs;
  }

  /** @throws the error itself if its time is too far away; RequestError `overloaded`. */
  add(error: NotYetError, client: WaitingClient, nowMs: number, ask: Early["ask"]): void {
    const machine = this.#machine;
    const now = Math.max(machine.agreedTime(nowMs), machine.awaitsTime ? machine.timeOfDay(nowMs) : 0);
    if (error.time > now + CLOCKS_DIFFER_MS_MAX) throw error;
    if (this.#held.size >= QUESTIONS_MAX) throw overloaded("Too many queries wait for a time that has not come.");
    const early = { time: error.time, deadlineMs: nowMs + WAIT_MS_MAX, client, ask };
    this.#held.set(client.id, early);
    this.#plan(early, nowMs);
  }

  handleGone(id: number): boolean {
    return this.#held.delete(id);
  }

  handleTick(nowMs: number): void {
    if (nowMs < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    const now = this.#machine.agreedTime(nowMs);
    for (const early of [...this.#held.values()]) {
      const { client, time } = early;
      if (now <= time && nowMs < early.deadlineMs) {
        this.#plan(early, nowMs);
        continue;
      }
      this.#held.delete(client.id);
      if (now > time) guard(client.answer, () => early.ask(nowMs));
      else client.answer(refusal(stillEarly(time - now)));
    }
  }

  #plan({ time, deadlineMs }: Early, nowMs: number): void {
    const leftMs = Math.ceil(time + 1 - this.#machine.agreedTime(nowMs));
    this.#dueMs = Math.min(this.#dueMs, deadlineMs, nowMs + Math.min(leftMs, LOOK_EVERY_MS));
  }
}

function stillEarly(byMs: number): RequestError {
  const what = `The time in this request is still ${Math.ceil(byMs / 1_000)} s ahead of the service's.`;
  return new RequestError("timeout", `${what} Ask again, and check your clock.`);
}
