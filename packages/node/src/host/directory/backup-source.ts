/** The files in a node's directory that a backup copies, and the one that it leaves there. */

import { join } from "node:path";
import { type BackupSource, lastWritten } from "@sealane/ledger/backup";
import { type LocalDisk, nodeDisk, snapshotDirectory } from "@sealane/ledger/files";
import { handOver, liveChunks, liveWithArchives } from "@sealane/ledger/files/internal";
import { isCommittedName, NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode, type Seqno, utf8 } from "@sealane/wire";
import { pause } from "../shared/clock.js";
import { DataDir } from "./data-dir.js";
import { readSmallFile } from "./small-files.js";

/**
 * A node notes a commit in `state.json` within two seconds. An entry that is not noted this long
 * after it was written belongs to a node that has stopped or has no quorum.
 */
const NOTED_MS_MAX = 5_000;
const LOOK_EVERY_MS = 50;

/**
 * Reads the directory without locking it, so the node may run. It never reads a private file. It
 * waits for the commit of the entries that the node has just written, until the node has noted no
 * further commit for five seconds.
 * @param onLeftOut - Hears of the last entries if the node has not noted their commit by then. A
 * backup lacks them, although a client may have seen them committed.
 * @example
 * await backUp(backupSource("data/node0"), backupDirectory("/mnt/backup"), { suite, serviceCertificate });
 */
export function backupSource(path: string, onLeftOut?: (first: number, last: number) => void): BackupSource {
  return backupSourceIn(new DataDir(path), onLeftOut);
}

/** Like `backupSource`, in the environment of the directory. */
export function backupSourceIn(dataDir: DataDir, onLeftOut?: (first: number, last: number) => void): BackupSource {
  const { disk, clock } = dataDir.environment;
  return {
    ledger: liveWithArchives(disk, dataDir.ledgerPath, clock),
    snapshots: snapshotDirectory(dataDir.snapshotsPath, disk),
    isCommitStored: true,
    async committedSeqno() {
      const written = await lastWritten({ files: () => liveChunks(disk, dataDir.ledgerPath, clock) });
      const noted = await notedCommit(dataDir, written);
      if (noted < written) onLeftOut?.(noted + 1, written);
      return noted;
    },
  };
}

/** Without the wait, a backup would lack a write that a client saw committed a moment ago. */
async function notedCommit(dataDir: DataDir, written: number): Promise<Seqno> {
  const { clock } = dataDir.environment;
  const changedMs = await lastChangeMs(dataDir);
  const ageMs = Math.max(0, clock.timeOfDayMs() - changedMs);
  // Looks are counted in place of time, because a machine that stands still delays the node too.
  let looksLeft = (NOTED_MS_MAX - ageMs) / LOOK_EVERY_MS;
  for (let before: Seqno | undefined; ; looksLeft--) {
    const { commitSeqno } = await dataDir.readHardState();
    // A busy node that is catching up gets more time. That ends when it reaches `written`.
    if (commitSeqno > (before ?? commitSeqno)) looksLeft = NOTED_MS_MAX / LOOK_EVERY_MS;
    before = commitSeqno;
    if (commitSeqno >= written || looksLeft <= 0) return commitSeqno;
    await pause(clock, LOOK_EVERY_MS);
  }
}

/** When the chunks that are not committed last changed. A chunk that is gone was just renamed. */
async function lastChangeMs({ ledgerPath, environment: { disk, clock } }: DataDir): Promise<number> {
  const names = (await disk.list(ledgerPath).catch(() => [])).filter((name) => !isCommittedName(name));
  const changedMs = (name: string) =>
    disk.status(join(ledgerPath, name)).then(
      ({ mtimeMs }) => mtimeMs,
      () => clock.timeOfDayMs(),
    );
  return Math.max(0, ...(await Promise.all(names.map(changedMs))));
}

/**
 * Notes that the node was backed up now, so that its metrics can say when. It never fails, because
 * a backup is good without the note. A backup that may only read the directory leaves none.
 * @param lastSeqno - The last entry that the backup has.
 * @param onFailed - Hears of every other reason why there is no note, such as a full disk.
 */
export async function noteBackup(path: string, lastSeqno?: number, onFailed?: (error: unknown) => void): Promise<void> {
  await noteBackupIn(new DataDir(path), lastSeqno, onFailed);
}

/** Like `noteBackup`, in the environment of the directory. */
export async function noteBackupIn(
  dataDir: DataDir,
  lastSeqno?: number,
  onFailed?: (error: unknown) => void,
): Promise<void> {
  const { disk, isShared } = dataDir.environment;
  const path = join(dataDir.path, NODE_FILES.backedUp);
  try {
    // The note is written in place, because a backup may have the right to this one file alone.
    const file = await disk.open(path, "create").catch((error: unknown) => {
      if (errorCode(error) !== "EEXIST") throw error;
      return disk.open(path, "write");
    });
    try {
      await file.truncate(0);
      await file.write([utf8(`${lastSeqno ?? ""}`)], 0);
    } finally {
      await file.close();
    }
  } catch (error) {
    if (!["EACCES", "EPERM", "EROFS"].includes(errorCode(error) ?? "")) onFailed?.(error);
  }
  if (isShared) await handOver(path);
}

/**
 * @param disk - In the process of an attested node, give `confinedDisk(path)`.
 * @returns when the node was last backed up. Undefined if no backup left a note.
 */
export async function lastBackup(path: string, disk: LocalDisk = nodeDisk): Promise<Date | undefined> {
  return (await disk.status(join(path, NODE_FILES.backedUp)).catch(() => undefined))?.mtime;
}

/** @returns the last entry of the node's newest backup. The note of release 0.3.0 lacks it. */
export async function backedUpSeqno(path: string, disk: LocalDisk = nodeDisk): Promise<number | undefined> {
  const note = (await readSmallFile(disk, join(path, NODE_FILES.backedUp)).catch(() => undefined)) ?? "";
  return /^\d{1,15}$/.test(note) ? Number(note) : undefined;
}
