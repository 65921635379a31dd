/**
 * Entry point `@sealane/ledger/backup`: keeps a copy of a ledger in a directory or an object store.
 */
export { type BackedUp, type BackupOptions, type BackupSource, backUp } from "./backup/back-up.js";
export { lastWritten } from "./backup/committed-part.js";
export { type BackupExtent, backupExtent } from "./backup/extent.js";
export { backupPlace, type FileHeaders, type FileStore } from "./backup/file-store.js";
export { type BackupContents, type BackupPlace, backupContents } from "./backup/place.js";
export { type RestoreOptions, restoreLedger } from "./backup/restore.js";
export { planRestore, type RestorePlan } from "./backup/restore-plan.js";
export { restoreSource } from "./backup/restore-source.js";
export { EarlierChunk, type Leaf, leafBefore } from "./chunks/earlier-chunk.js";
export {
  checkEarlierChunk,
  type FinishedChunk,
  finishedChunk,
  readChunk,
} from "./chunks/finished-chunk.js";
