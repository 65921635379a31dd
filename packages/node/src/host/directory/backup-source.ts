/** The files in a node's directory that a backup copies, and the one that it leaves there. */

import { readdir, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { type BackupSource, lastWritten } from "@sealane/ledger/backup";
import {
  type LocalDisk,
  ledgerDirectory,
  ledgerWithArchives,
  nodeDisk,
  snapshotDirectory,
} from "@sealane/ledger/files";
import { handOver } from "@sealane/ledger/files/internal";
import { errorCode, type Seqno } from "@sealane/wire";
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
  const dataDir = new DataDir(path);
  return {
    ledger: ledgerWithArchives(dataDir.ledgerPath),
    snapshots: snapshotDirectory(dataDir.snapshotsPath),
    isCommitStored: true,
    async committedSeqno() {
      const written = await lastWritten(ledgerDirectory(dataDir.ledgerPath));
      const noted = await notedCommit(dataDir, written);
      if (noted < written) onLeftOut?.(noted + 1, written);
      return noted;
    },
  };
}

/** Without the wait, a backup would lack a write that a client saw committed a moment ago. */
async function notedCommit(dataDir: DataDir, written: number): Promise<Seqno> {
  const ageMs = Math.max(0, Date.now() - (await lastChangeMs(dataDir.ledgerPath)));
  // Looks are counted in place of time, because a machine that stands still delays the node too.
  let looksLeft = (NOTED_MS_MAX - ageMs) / LOOK_EVERY_MS;
  for (let before: Seqno | undefined; ; looksLeft--) {
    const { commitSeqno } = await dataDir.readHardState();
    // A busy node that is catching up gets more time. That ends when it reaches `written`.
    if (commitSeqno > (before ?? commitSeqno)) looksLeft = NOTED_MS_MAX / LOOK_EVERY_MS;
    before = commitSeqno;
    if (commitSeqno >= written || looksLeft <= 0) return commitSeqno;
    await delay(LOOK_EVERY_MS);
  }
}

/** When the chunks that are not committed last changed. A chunk that is gone was just renamed. */
async function lastChangeMs(ledgerPath: string): Promise<number> {
  const names = (await readdir(ledgerPath).catch(() => [])).filter((name) => !name.endsWith(".committed"));
  const changedMs = (name: string) => stat(join(ledgerPath, name)).then(({ mtimeMs }) => mtimeMs, Date.now);
  return Math.max(0, ...(await Promise.all(names.map(changedMs))));
}

const BACKED_UP = "backed-up";

/**
 * Notes that the node was backed up now, so that its metrics can say when. It never fails, because
 * a backup is good without the note. A backup that may only read the directory leaves none.
 * @param lastSeqno - The last entry that the backup has.
 * @param onFailed - Hears of every other reason why there is no note, such as a full disk.
 */
export async function noteBackup(path: string, lastSeqno?: number, onFailed?: (error: unknown) => void): Promise<void> {
  await writeFile(join(path, BACKED_UP), `${lastSeqno ?? ""}`).catch((error: unknown) => {
    if (!["EACCES", "EPERM", "EROFS"].includes(errorCode(error) ?? "")) onFailed?.(error);
  });
  await handOver(join(path, BACKED_UP));
}

/**
 * @param disk - In the process of an attested node, give `confinedDisk(path)`.
 * @returns when the node was last backed up. Undefined if no backup left a note.
 */
export async function lastBackup(path: string, disk: LocalDisk = nodeDisk): Promise<Date | undefined> {
  return (await disk.status(join(path, BACKED_UP)).catch(() => undefined))?.mtime;
}

/** @returns the last entry of the node's newest backup. The note of release 0.3.0 lacks it. */
export async function backedUpSeqno(path: string, disk: LocalDisk = nodeDisk): Promise<number | undefined> {
  const note = (await readSmallFile(disk, join(path, BACKED_UP)).catch(() => undefined)) ?? "";
  return /^\d{1,15}$/.test(note) ? Number(note) : undefined;
}
