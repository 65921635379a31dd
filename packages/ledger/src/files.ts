/**
 * Entry point `@sealane/ledger/files`: the ledger and its snapshots on disk. Only this part of the
 * package needs Node.
 */

export type { StorageStats, StoredEntry } from "./chunks/ledger-storage.js";
export * from "./deprecated/files.js";
export { type Archived, type ArchiveOptions, archiveBelow } from "./files/archive.js";
export { type ArchiveNote, readArchiveNote } from "./files/archive-note.js";
export { confinedDisk } from "./files/confined-disk.js";
export { backupDirectory, directoryStore, isListed } from "./files/directory-store.js";
export { type Disk, type DiskFile, unlessMissing } from "./files/disk.js";
export { FileLedger } from "./files/file-ledger.js";
export {
  ledgerDirectory,
  ledgerWithArchives,
  missingFromArchives,
  snapshotDirectory,
} from "./files/ledger-directory.js";
export { ledgerFile } from "./files/ledger-file.js";
export { isDirectory, type LocalDisk, nodeDisk } from "./files/node-disk.js";
export { openLedger } from "./files/node-ledger.js";
export { type FoundLedger, inspectLedger, type OpenedLedger, type OpenLedgerOptions } from "./files/open-ledger.js";
export { piecesOf } from "./files/replace-file.js";
export { type GrowingSnapshot, SnapshotDirectory, type UnusableSnapshot } from "./files/snapshot-directory.js";
export { type AtomicWriteOptions, writeAtomically } from "./files/whole-file.js";
