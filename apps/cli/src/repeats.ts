/** Runs work again and again, and keeps it from filling the log with one failure. */
import { setTimeout as delay } from "node:timers/promises";
import type { Io } from "../io.js";
import { sentenceOf } from "../sentence.js";

/** A failure that stays the same is reported again after this time. */
const REMIND_MS = 3_600_000;

/** Pauses before each run, until a signal comes. Only reports failures, because they may pass. */
export async function repeatEvery(io: Io, seconds: number, work: () => Promise<unknown>): Promise<void> {
  const stopping = new AbortController();
  const ignoreSignals = io.onStopSignal(() => stopping.abort());
  const repeats = new Repeats();
  try {
    for (;;) {
      await delay(seconds * 1_000, undefined, { signal: stopping.signal }).catch(() => undefined);
      if (stopping.signal.aborted) return;
      try {
        await work();
        repeats.handleSuccess();
      } catch (error) {
        const sentence = sentenceOf(error);
        if (repeats.isNews(sentence, performance.now())) io.warnLine(`sealane: ${sentence}`);
      }
    }
  } finally {
    ignoreSignals();
  }
}

export class Repeats {
  #said: { readonly sentence: string; readonly atMs: number } | undefined;

  /** @returns whether the failure should be reported. */
  isNews(sentence: string, atMs: number): boolean {
    if (this.#said?.sentence === sentence && atMs - this.#said.atMs < REMIND_MS) return false;
    this.#said = { sentence, atMs };
    return true;
  }

  handleSuccess(): void {
    this.#said = undefined;
  }
}
