/** Shows the directory of a node as a backup, for a restore or a recovery. */
import { join } from "node:path";
import type { LedgerFile, LedgerSource } from "@sealane/ledger";
import { type LocalDisk, nodeDisk, snapshotDirectory, unlessMissing } from "@sealane/ledger/files";
import { holding } from "@sealane/ledger/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";

/**
 * The node may run meanwhile. It renames chunks and removes snapshots, so this offers `hold`.
 * @param openChunks - `ledgerDirectory` or `ledgerWithArchives`.
 */
export function nodeFiles(
  dataDir: string,
  openChunks: (directory: string) => LedgerSource,
  disk: LocalDisk = nodeDisk,
): LedgerSource {
  const [ledger, snapshots] = [join(dataDir, NODE_FILES.ledger), join(dataDir, NODE_FILES.snapshots)];
  async function hold<T>(use: (files: readonly LedgerFile[]) => Promise<T>): Promise<T> {
    // In this order, the chunks have the entry that proves each snapshot.
    const hasSnapshots = (await disk.status(snapshots).catch(() => undefined))?.isFile() === false;
    return holding(hasSnapshots ? snapshotDirectory(snapshots, disk) : undefined, async (held) => {
      const chunks = (await openChunks(ledger).files().catch(unlessMissing)) ?? [];
      return use([...inFolder(NODE_FILES.snapshots, await held.files()), ...inFolder(NODE_FILES.ledger, chunks)]);
    });
  }
  return { files: () => hold(async (files) => files), hold };
}

function inFolder(folder: string, files: readonly LedgerFile[]): LedgerFile[] {
  return files.map((file) => ({ ...file, name: `${folder}/${file.name}` }));
}
