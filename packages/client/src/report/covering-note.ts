/** Waits until witnesses have signed an entry, or an authority has stamped it. */
import { type LogSource, WitnessError } from "@sealane/verify";
import { loggedTimestamps } from "@sealane/verify/internal";
import { readNote, verifyQuorum, type WitnessPolicy } from "@sealane/verify/parts";
import { realClock } from "../node/real-clock.js";
import { Waits } from "../waits.js";

/** The pause between two looks at the log doubles from the first value to the second. */
const PAUSE_MS_MIN = 100;
const PAUSE_MS_MAX = 5_000;
/** A publisher asks its authorities right after its witnesses, and gives them 10 s. */
const STAMP_MS_MAX = 12_000;

interface Waiting {
  readonly log: LogSource;
  readonly waitMs: number;
  readonly signal: AbortSignal | undefined;
  /** Called before the first pause. */
  readonly onWait?: () => void;
}

/** Returns the first checkpoint that has this entry and a quorum, or what the last one lacks. */
export async function coveringNote(
  seqno: number,
  waiting: Waiting & { readonly policy: WitnessPolicy },
): Promise<{ readonly note: string } | { readonly lack: string }> {
  const { log, policy, waitMs, signal } = waiting;
  let lack = "";
  for await (const _ of looks(waiting)) {
    try {
      const note = await readNote(log);
      const { size } = verifyQuorum(note, { policy }).checkpoint;
      if (size > seqno) {
        const hasAuthority = (await loggedTimestamps(log)).length > 0;
        if (hasAuthority) await untilStamped(seqno, { log, signal, waitMs: Math.min(waitMs, STAMP_MS_MAX) });
        return { note };
      }
      lack = `the checkpoint ends with entry ${size - 1}, and the file needs entry ${seqno}`;
    } catch (error) {
      if (!(error instanceof WitnessError) || (error.code !== "no-quorum" && error.code !== "not-published"))
        throw error;
      lack = error.message;
    }
  }
  return { lack };
}

/** @returns whether this entry has got a time stamp in time. */
export async function untilStamped(seqno: number, waiting: Waiting): Promise<boolean> {
  for await (const _ of looks(waiting)) {
    const all = await loggedTimestamps(waiting.log);
    if (all.some(({ size }) => size > seqno)) return true;
  }
  return false;
}

/** Yields at once, and then after each pause until the deadline. */
async function* looks({ waitMs, signal, onWait }: Waiting): AsyncGenerator<void, void> {
  const deadlineMs = realClock.nowMs() + waitMs;
  for (let pauseMs = PAUSE_MS_MIN; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    yield;
    const leftMs = deadlineMs - realClock.nowMs();
    if (leftMs <= 0) return;
    if (pauseMs === PAUSE_MS_MIN) onWait?.();
    await new Waits(realClock).pause(Math.min(pauseMs, leftMs), signal);
  }
}
