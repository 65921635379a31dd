/**
 * Tells the observer about work in the background that fails, where no caller gets the error. Such
 * work is tried again and again, so the observer hears once that it fails, and once that it works.
 */

import { errorCode, errorMessage } from "@sealane/wire";
import { BoundedMap } from "../../base/bounded-map.js";
import { causesOf } from "../../base/errors.js";
import type { NodeEvent } from "../../base/events.js";
import { withThrown } from "../../base/thrown.js";
import { nowMs } from "./clock.js";

/** Other nodes restart now and then. Only a failure that lasts for longer is worth telling. */
const LASTING_MS = 5_000;
/** Work that fails and succeeds in turn is told at most once in this time. */
const PAUSE_MS = 60_000;
/** Enough for several kinds of work with each node of a large service. */
const KEPT_MAX = 4_096;
/** A reason may quote the answer of another node. */
const REASON_CHARS_MAX = 500;

interface Problem {
  /** When the current run of failures began. Undefined after a success. */
  sinceMs: number | undefined;
  toldMs: number;
  isOpen: boolean;
}

/** In each method, `what` names the work. It completes the sentence "This node cannot …". */
export class Problems {
  readonly #observer: ((event: NodeEvent) => void) | undefined;
  readonly #nowMs: () => number;
  readonly #problems = new BoundedMap<string, Problem>(KEPT_MAX);

  constructor(observer?: (event: NodeEvent) => void, clock = nowMs) {
    this.#observer = observer;
    this.#nowMs = clock;
  }

  /** @param graceMs - Say nothing unless the work has failed for so long without a success. */
  failed(what: string, cause: unknown, graceMs = 0): void {
    const atMs = this.#nowMs();
    const problem = this.#problems.get(what) ?? { sinceMs: atMs, toldMs: Number.NEGATIVE_INFINITY, isOpen: false };
    this.#problems.set(what, problem);
    problem.sinceMs ??= atMs;
    if (problem.isOpen || atMs - problem.sinceMs < graceMs || atMs - problem.toldMs < PAUSE_MS) return;
    problem.isOpen = true;
    problem.toldMs = atMs;
    this.#observer?.(withThrown(cause, { type: "problem", what, why: reasonOf(cause), atMs }));
  }

  /** Like `failed`, for work that needs another node, which may be restarting. */
  missed(what: string, cause: unknown): void {
    this.failed(what, cause, LASTING_MS);
  }

  worked(what: string): void {
    const problem = this.#problems.get(what);
    if (problem === undefined) return;
    problem.sinceMs = undefined;
    if (!problem.isOpen) return;
    problem.isOpen = false;
    this.#observer?.({ type: "problem", what, why: undefined, atMs: this.#nowMs() });
  }

  /** Tells how `work` ends. @returns undefined if it fails. */
  async watch<T>(what: string, work: Promise<T>): Promise<T | undefined> {
    try {
      const result = await work;
      this.worked(what);
      return result;
    } catch (cause) {
      this.failed(what, cause);
      return undefined;
    }
  }
}

/** An error may only say that something failed, so its causes belong to the reason. */
function reasonOf(error: unknown): string {
  const reasons = new Set(causesOf(error).map((at) => (errorMessage(at) || (errorCode(at) ?? "")).replace(/\.$/, "")));
  return [...reasons].join(": ").slice(0, REASON_CHARS_MAX);
}
