/** A service with scripted answers, and a clock that jumps to the next timer. */
import { utf8 } from "@sealane/wire";
import type { Clock, Fetch, FetchInit } from "../src/index.js";

export interface Seen {
  readonly url: string;
  readonly method: string;
  readonly body: string | undefined;
  readonly atMs: number;
}

/** What `fetch` does next: it answers, throws an error, or never returns. */
export type Step =
  | { readonly status: number; readonly json?: unknown; readonly text?: string; readonly location?: string }
  | Error
  | "hang";

export class Script {
  readonly seen: Seen[] = [];
  readonly clock = new ManualClock();
  readonly #steps: Step[];
  constructor(...steps: Step[]) {
    this.#steps = steps;
  }

  readonly fetch: Fetch = async (url: string, init: FetchInit) => {
    // The question before the first write is not a step of the script.
    if (url.endsWith("/tx/1.1")) return { status: 200, headers: [], arrayBuffer: async () => new ArrayBuffer(0) };
    this.seen.push({ url, method: init.method, body: init.body, atMs: this.clock.nowMs() });
    // The last step repeats.
    const step = this.#steps.length > 1 ? this.#steps.shift() : this.#steps[0];
    if (step === undefined || step === "hang") return await new Promise<never>(() => {});
    if (step instanceof Error) throw step;
    return {
      status: step.status,
      headers: step.location === undefined ? [] : [["location", step.location] as const],
      arrayBuffer: async () => utf8(step.text ?? JSON.stringify(step.json)).slice().buffer,
    };
  };

  /** Replaces the remaining steps. */
  continueWith(...steps: Step[]): void {
    this.#steps.splice(0, this.#steps.length, ...steps);
  }

  get urls(): string[] {
    return this.seen.map(({ url }) => url);
  }
}

/** A clock that jumps to the next timer when all promises are settled. */
export class ManualClock implements Clock {
  #nowMs = 0;
  #timers: { readonly atMs: number; readonly callback: () => void }[] = [];

  nowMs(): number {
    return this.#nowMs;
  }

  after(ms: number, callback: () => void): () => void {
    const timer = { atMs: this.#nowMs + ms, callback };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  get timers(): number {
    return this.#timers.length;
  }

  /** Runs timers in order until `work` is settled. */
  async run<T>(work: Promise<T>): Promise<T> {
    let settled = false;
    const note = (): void => {
      settled = true;
    };
    work.then(note, note);
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve)); // lets all microtasks run
      if (settled) return await work;
      const next = this.#timers.sort((a, b) => a.atMs - b.atMs).shift();
      if (next === undefined) throw new Error("no timer is left, but the work has not ended");
      this.#nowMs = next.atMs;
      next.callback();
    }
  }
}

export function refusal(code: string, status: number, retryable: boolean, txId?: string): Step {
  return { status, json: { error: { code, message: `scripted ${code}`, retryable, ...(txId && { txId }) } } };
}

export function committed(txId: string, created = true): Step {
  return { status: 200, json: { txId, status: "committed", created } };
}
