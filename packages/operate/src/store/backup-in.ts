/** Finds a backup in a store. */
import { type BackupContents, backupContents, backupPlace, type FileStore } from "@sealane/ledger/backup";

/** @returns undefined if the store holds no backup. */
export async function backupIn(store: FileStore): Promise<BackupContents | undefined> {
  return (await store.list(["checkpoint_", "ledger/tail_"])).length > 0
    ? backupContents(backupPlace(store))
    : undefined;
}
