/** Shows the directory of a node as a backup, for a restore or a recovery. */
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import type { BackupPlace } from "@sealane/ledger/backup";
import { snapshotDirectory, unlessMissing } from "@sealane/ledger/files";

type Open = (directory: string) => LedgerSource;

/**
 * The node may run meanwhile, and rename its files.
 * @param openChunks - `ledgerDirectory` or `ledgerWithArchives`.
 */
export function nodeFiles(dataDir: string, openChunks: Open): Pick<BackupPlace, "files"> {
  const list = async (folder: string, open: Open) => {
    const files = await open(join(dataDir, folder)).files().catch(unlessMissing);
    return (files ?? []).map((file) => ({ ...file, name: `${folder}/${file.name}` }));
  };
  // In this order, the chunks have the entry that proves each snapshot.
  return {
    files: async () => [...(await list("snapshots", snapshotDirectory)), ...(await list("ledger", openChunks))],
  };
}
