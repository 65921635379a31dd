/**
 * Gives readers the files of a ledger or snapshot directory. It neither locks nor writes anything,
 * so a node may be using the directory.
 */
import { orderChunks } from "../chunks/chunk-walk.js";
import { type FinishedChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { readArchiveNote } from "./archive-note.js";
import { type Disk, unlessMissing } from "./disk.js";
import { liveChunks, type ReaderClock } from "./live-chunks.js";
import { liveSnapshots } from "./live-snapshots.js";
import { nodeDisk } from "./node-disk.js";

/**
 * Each listing shows the chunks as they were at that moment. Its files stay readable when the node
 * extends, finishes or renames them, and when they are archived.
 * @example
 * const result = await verifyLedger(ledgerDirectory("data/ledger"), { suite });
 */
export function ledgerDirectory(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return { files: () => liveChunks(disk, directory) };
}

/** The directory of snapshots beside a ledger. A node removes old ones, so it offers `hold`. */
export function snapshotDirectory(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return liveSnapshots(disk, directory);
}

/**
 * The files of a ledger directory, and the chunks that were archived from it. Those count as far
 * back as none is missing.
 * @example
 * const result = await verifyLedger(ledgerWithArchives("data/ledger"), { suite });
 */
export function ledgerWithArchives(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return liveWithArchives(disk, directory);
}

/** Like `ledgerWithArchives`, with the clock of the caller. */
export function liveWithArchives(disk: Disk, directory: string, clock?: ReaderClock): LedgerSource {
  return {
    async files() {
      const own = await liveChunks(disk, directory, clock);
      const { folders } = await readArchiveNote(directory, disk);
      const byLast = await archivedChunks(folders, disk, clock);
      const earlier: LedgerFile[] = [];
      let chunk = byLast.size === 0 ? undefined : byLast.get((orderChunks(own)[0]?.first ?? 0) - 1);
      for (; chunk !== undefined; chunk = byLast.get(chunk.first - 1)) earlier.push(chunk.file);
      return [...earlier.reverse(), ...own];
    },
  };
}

/**
 * Looks for archived entries that `ledgerWithArchives` cannot reach.
 * @param first - The first entry that it has found.
 * @returns undefined if the note names no folder. `isGap` means that earlier chunks are there.
 */
export async function missingFromArchives(
  directory: string,
  first: number,
  disk: Disk = nodeDisk,
): Promise<{ readonly from: number; readonly isGap: boolean; readonly folders: readonly string[] } | undefined> {
  const { folders } = await readArchiveNote(directory, disk);
  if (first === 1 || folders.length === 0) return undefined;
  const earlier = [...(await archivedChunks(folders, disk)).keys()].filter((last) => last < first);
  return { from: earlier.reduce((a, b) => Math.max(a, b), 0) + 1, isGap: earlier.length > 0, folders };
}

/** @returns the chunks by their last entries. */
async function archivedChunks(
  folders: readonly string[],
  disk: Disk,
  clock?: ReaderClock,
): Promise<Map<number, FinishedChunk>> {
  const byLast = new Map<number, FinishedChunk>();
  for (const folder of folders) {
    for (const file of (await liveChunks(disk, folder, clock).catch(unlessMissing)) ?? []) {
      const chunk = finishedChunk(file);
      if (chunk !== undefined) byLast.set(chunk.last, chunk);
    }
  }
  return byLast;
}
