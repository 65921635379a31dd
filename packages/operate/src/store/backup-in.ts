/** Finds a backup in a store. */
import { type BackupContents, backupContents, backupPlace, type FileStore } from "@sealane/ledger/backup";
import { LEDGER_FOLDER, PREFIX } from "@sealane/ledger/names/internal";

/** @returns undefined if the store holds no backup. */
export async function backupIn(store: FileStore): Promise<BackupContents | undefined> {
  return (await store.list([PREFIX.checkpoint, LEDGER_FOLDER + PREFIX.tail])).length > 0
    ? backupContents(backupPlace(store))
    : undefined;
}
