/** Reads what the log in a ledger's folder has for a proof or a report. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Anchoring, Anchors } from "@sealane/client/report/internal";
import type { FileContent } from "@sealane/verify";

export interface FolderAnchors extends Anchors {
  /** Whether the checkpoint has every entry of the file. */
  readonly isPublished: boolean;
}

/** @throws {WitnessError} if the log is missing or damaged. */
export async function anchorsIn(folder: string, file: () => FileContent): Promise<FolderAnchors> {
  const { lastSeqnoOf, parseCheckpoint, readNote } = await import("@sealane/verify/parts");
  const { chooseTimestamps } = await import("@sealane/verify/internal");
  const log = (await import("@sealane/operate/in-folder/internal")).localLog(join(folder, "log"));
  const note = await readNote(log);
  const last = await lastSeqnoOf(file());
  return { log, note, ...(await chooseTimestamps(file(), log, note)), isPublished: parseCheckpoint(note).size > last };
}

/** For a program without `checkpoints`. Like a command, it takes the time stamps that are there. */
export function earlierStamps(folder: string): Anchoring | undefined {
  if (!existsSync(join(folder, "log", "timestamps"))) return undefined;
  const advice = "Give `open` the option `checkpoints`";
  return {
    policy: undefined,
    advice,
    async find(file) {
      const found = await anchorsIn(folder, file);
      if (found.timestamps.length > 0) return found;
      (await import("@sealane/client/report/internal")).warnOfLacks(found, advice);
      return undefined;
    },
  };
}
