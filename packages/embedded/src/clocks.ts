/** The two clocks of a handle: the one for its waits, and the time of day that a test may give. */
import { realClock } from "@sealane/client/internal";
import { errorMessage } from "@sealane/wire";

/** A clock that is merely corrected goes back by less than this. */
export const BACK_MS_MAX = 1_000;
/** The last ms of the year 9999. */
const TIME_MS_MAX = 253_402_300_799_999;

/** @param isBackground - The process may end meanwhile. */
export function pause(ms: number, isBackground = false): Promise<void> {
  return new Promise((resolve) => realClock.after(ms, resolve, isBackground));
}

/** @throws {TypeError} unless the clock gives a time. So does the result, at each call. */
export function checkedClock(clock: () => number | Date): () => number {
  let latestMs = 0;
  const read = (): number => {
    const timeMs = Math.floor(typeof clock === "function" ? Number(ask(clock) ?? Number.NaN) : Number.NaN);
    if (!(timeMs >= 0 && timeMs <= TIME_MS_MAX))
      throw new TypeError('"clock" must be a function that returns a Date, or the ms since 1970');
    if (timeMs < latestMs - BACK_MS_MAX) warnOfEarlierClock(timeMs, latestMs);
    latestMs = timeMs;
    return timeMs;
  };
  read();
  return read;
}

function ask(clock: () => number | Date): number | Date {
  try {
    return clock();
  } catch (cause) {
    throw new TypeError(`"clock" has thrown: ${errorMessage(cause)}`, { cause });
  }
}

export function warnOfEarlierClock(clockMs: number, ledgerMs: number): void {
  const [early, late] = [clockMs, ledgerMs].map((ms) => new Date(ms).toISOString());
  const what = `"clock" shows ${early}, but the ledger may have reached ${late}`;
  process.emitWarning(`${what}. Its time never goes back, so begin with the earliest time`, "Sealane");
}
