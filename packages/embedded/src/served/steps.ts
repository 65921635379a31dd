/** Runs the steps of a keeper in the background, and reports those that keep failing. */
import { performance } from "node:perf_hooks";
import { errorMessage, safeText } from "@sealane/wire";

/** A step that has failed is tried again after this time. */
const RETRY_MS = 5_000;
/** A problem that lasts is reported again after this time. */
const REPEAT_MS = 3_600_000;

export class Steps {
  readonly #warn: (text: string) => void;
  readonly #running = new Set<string>();
  readonly #failing = new Map<string, { readonly warnAtMs: number; readonly retryAtMs: number }>();

  constructor(warn: (text: string) => void) {
    this.#warn = warn;
  }

  /**
   * Runs a step, unless it is under way or has just failed.
   * @param what - Continues "this node cannot …".
   * @param patienceMs - It may fail for so long without a warning.
   */
  run(what: string, step: () => Promise<void>, patienceMs = 0): void {
    if (this.#running.has(what) || performance.now() < (this.#failing.get(what)?.retryAtMs ?? 0)) return;
    const failed = (cause: unknown): void => {
      const nowMs = performance.now();
      const { warnAtMs = nowMs + patienceMs } = this.#failing.get(what) ?? {};
      const isDue = nowMs >= warnAtMs;
      if (isDue) this.#warn(safeText(`this node cannot ${what}: ${errorMessage(cause)}`));
      this.#failing.set(what, { warnAtMs: isDue ? nowMs + REPEAT_MS : warnAtMs, retryAtMs: nowMs + RETRY_MS });
    };
    this.#running.add(what);
    void step()
      .then(() => void this.#failing.delete(what), failed)
      .finally(() => this.#running.delete(what));
  }
}
