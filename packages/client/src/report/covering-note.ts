/** Waits until witnesses have signed an entry. */
import { type LogSource, WitnessError } from "@sealane/verify";
import { readNote, verifyQuorum, type WitnessPolicy } from "@sealane/verify/parts";
import { realClock } from "../node/real-clock.js";
import { Waits } from "../waits.js";

/** The pause between two looks at the log doubles from the first value to the second. */
const PAUSE_MS_MIN = 100;
const PAUSE_MS_MAX = 5_000;

interface Waiting {
  readonly log: LogSource;
  readonly policy: WitnessPolicy;
  readonly waitMs: number;
  readonly signal: AbortSignal | undefined;
  /** Called before the first pause. */
  readonly onWait?: () => void;
}

/** Returns the first checkpoint that has this entry and a quorum, or what the last one lacks. */
export async function coveringNote(
  seqno: number,
  { log, policy, waitMs, signal, onWait }: Waiting,
): Promise<{ readonly note: string } | { readonly lack: string }> {
  const deadlineMs = realClock.nowMs() + waitMs;
  for (let pauseMs = PAUSE_MS_MIN; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    let lack: string;
    try {
      const note = await readNote(log);
      const { size } = verifyQuorum(note, { policy }).checkpoint;
      if (size > seqno) return { note };
      lack = `the checkpoint ends with entry ${size - 1}, and the file needs entry ${seqno}`;
    } catch (error) {
      if (!(error instanceof WitnessError) || (error.code !== "no-quorum" && error.code !== "not-published"))
        throw error;
      lack = error.message;
    }
    const leftMs = deadlineMs - realClock.nowMs();
    if (leftMs <= 0) return { lack };
    if (pauseMs === PAUSE_MS_MIN) onWait?.();
    await new Waits(realClock).pause(Math.min(pauseMs, leftMs), signal);
  }
}
