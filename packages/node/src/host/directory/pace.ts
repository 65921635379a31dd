/** Lets the scrub rest between its steps for as long as the core's `Housekeeping` says. */
import { errorCode } from "@sealane/wire";
import type { Housekeeping } from "../../core/state/housekeeping.js";
import { type Clock, pause } from "../shared/clock.js";

/** A node that starts has more urgent work, and a short program has ended by then. */
const FIRST_PAUSE_MS = 1_000;
/** A read waits for a file descriptor for about a minute. */
const ATTEMPTS_MAX = 60;

/** Pauses for the work since the last call, and then runs a read, whose time does not count. */
export type Paced = <T>(read: () => Promise<T>) => Promise<T>;

/** Its pauses keep no process alive, and throw after an abort. */
export function pacer(housekeeping: Housekeeping, signal: AbortSignal, clock: Clock): Paced {
  let resumedMs: number | undefined;
  return async (read) => {
    for (let attempt = 1; ; attempt++) {
      const workedMs = resumedMs === undefined ? FIRST_PAUSE_MS : clock.fineMs() - resumedMs;
      const pauseMs = housekeeping.restMs("scrub", workedMs, clock.nowMs());
      await pause(clock, Math.min(pauseMs, FIRST_PAUSE_MS), signal, false);
      try {
        const result = await read();
        resumedMs = clock.fineMs();
        return result;
      } catch (error) {
        if (!lacksDescriptors(error) || attempt === ATTEMPTS_MAX) throw error;
      }
    }
  };
}

/** Such a failure says nothing about the file, so the read is repeated. */
export function lacksDescriptors(error: unknown): boolean {
  return (
    error instanceof Error && (["EMFILE", "ENFILE"].includes(errorCode(error) ?? "") || lacksDescriptors(error.cause))
  );
}
