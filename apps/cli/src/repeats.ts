/** Runs work again and again, and keeps it from filling the log with one failure. */
import { setTimeout as delay } from "node:timers/promises";
import { Option } from "commander";
import { duration } from "./durations.js";
import { type Io, untilStopped } from "./io.js";
import { sentenceOf } from "./sentence.js";

const EVERY_S_MAX = 86_400;
/** A failure that stays the same is reported again after this time. */
const REMIND_MS = 3_600_000;

export function everyOption(): Option {
  const help = "run again and again at this interval, such as 30s or 5m, until you stop it";
  return new Option("--every <duration>", help).argParser(duration(1, EVERY_S_MAX, "s"));
}

/**
 * Pauses before each run, until a signal comes. It continues after a failure, which may pass.
 * @throws the error of the last run, if that one has failed.
 */
export async function repeatEvery(io: Io, seconds: number, work: () => Promise<unknown>): Promise<void> {
  const repeats = new Repeats(io);
  let failure: { readonly error: unknown } | undefined;
  await untilStopped(io, async (_, signal) => {
    while (await delay(seconds * 1_000, true, { signal }).catch(() => false)) {
      await work().then(
        () => {
          failure = undefined;
          repeats.handleSuccess();
        },
        (error: unknown) => {
          failure = { error };
          repeats.warn(sentenceOf(error));
        },
      );
    }
  });
  if (failure !== undefined) throw failure.error;
}

export class Repeats {
  readonly #io: Pick<Io, "warnLine">;
  #said: { readonly sentence: string; readonly atMs: number } | undefined;

  constructor(io: Pick<Io, "warnLine">) {
    this.#io = io;
  }

  /** Reports a failure, unless it is the same as the last one. */
  warn(sentence: string, atMs = performance.now()): void {
    if (this.#said?.sentence === sentence && atMs - this.#said.atMs < REMIND_MS) return;
    this.#said = { sentence, atMs };
    this.#io.warnLine(`sealane: ${sentence}`);
  }

  handleSuccess(): void {
    this.#said = undefined;
  }
}
