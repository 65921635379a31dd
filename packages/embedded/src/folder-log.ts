/** Reads what the log in a ledger's folder has for a proof or a report. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Anchoring, Anchors } from "@sealane/client/report/internal";
import type { FileContent } from "@sealane/verify";

export interface FolderAnchors extends Anchors {
  /** Whether the checkpoint has every entry of the file. */
  readonly isPublished: boolean;
  /** Whether every entry of the file has a time stamp. */
  readonly isStamped: boolean;
}

/** @throws {WitnessError} if the log is missing or damaged. */
export async function anchorsIn(folder: string, file: () => FileContent): Promise<FolderAnchors> {
  const { lastSeqnoOf, parseCheckpoint, readNote, timestampsFor } = await import("@sealane/verify/parts");
  const log = (await import("@sealane/operate/in-folder/internal")).localLog(join(folder, "log"));
  const note = await readNote(log);
  const last = await lastSeqnoOf(file());
  const timestamps = await timestampsFor(file(), log, note);
  const { isStamped } = await import("@sealane/client/report/internal");
  return {
    log,
    note,
    timestamps,
    isPublished: parseCheckpoint(note).size > last,
    isStamped: isStamped(last, timestamps),
  };
}

/** For a program without `checkpoints`. Like a command, it takes the time stamps that are there. */
export function earlierStamps(folder: string): Anchoring | undefined {
  if (!existsSync(join(folder, "log", "timestamps"))) return undefined;
  return {
    policy: undefined,
    async find(file) {
      const found = await anchorsIn(folder, file);
      if (!found.isStamped)
        process.emitWarning(
          "a report has entries without a time stamp. Give `open` the option `checkpoints`",
          "Sealane",
        );
      return found.timestamps.length === 0 ? undefined : found;
    },
  };
}
