/** What `@sealane/ledger` exported in 0.1.0, and keeps for programs of that release. */

export type {
  /** @deprecated Use the result type of `MerkleTree.path`. */
  ProofStep,
} from "@sealane/verify/parts";
export {
  /** @deprecated Use `shownMaps`. */
  shownBytes,
} from "@sealane/verify/parts";
export {
  /** @deprecated Import it from `@sealane/ledger/append`. */
  CHUNK_BYTES_DEFAULT,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  commitEvidence,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  ENDORSED_CERTIFICATES_TABLE,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  ENTRY_BYTES_MAX,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type EntryInput,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  encodeEntry,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  entriesDigest,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  FLAG_CHUNK_ENDS_AFTER,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  FLAG_CHUNK_ENDS_BEFORE,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  IV_OFFSET,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  isSignatureEntry,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  Ledger,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type LedgerEntry,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type LedgerOptions,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type LedgerStorage,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  MerkleTree,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  NODES_INFO_TABLE,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  PUBLIC_LENGTH_OFFSET,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  parseEntryHeader,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  SERVICE_INFO_TABLE,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type ServiceSigner,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  SINGLE_KEY,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type SignatureEntry,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type StorageStats,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  type StoredEntry,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  splitEntries,
  /** @deprecated Import it from `@sealane/ledger/append`. */
  TAG_OFFSET,
} from "../append.js";
export type {
  /** @deprecated Let TypeScript infer the type. */
  CertificateLookup,
  /** @deprecated Let TypeScript infer the type. */
  ServiceLookup,
} from "../entry/check-signature.js";
export type {
  /** @deprecated Use `DecodedEntry["entryType"]`. */
  EntryType,
} from "../entry/entry-frame.js";
export type {
  /** @deprecated Use `ReturnType<typeof parseEntryHeader>`. */
  EntryHeader,
} from "../entry/entry-header.js";
export type {
  /** @deprecated Use `LedgerErrorCode`. */
  ChainErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  DirectoryErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  EntryErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  ReceiptSourceErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  RecoveryErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  SnapshotErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  StorageErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  TrustErrorCode,
  /** @deprecated Use `LedgerErrorCode`. */
  VerifyErrorCode,
} from "../errors.js";
export {
  /** @deprecated `SnapshotDirectory` names its files itself. */
  committedSnapshotName,
  /** @deprecated `SnapshotDirectory` names its files itself. */
  provisionalSnapshotName,
} from "../names.js";
export {
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  HISTORICAL_SECRET_TABLE,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  makeRecovery,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  type NewSecret,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  RECOVERY_SHARES_TABLE,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  type RecoveredSecrets,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  type RecoveryRecords,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  type RecoveryShares,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  readRecovery,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  recoverSecrets,
  /** @deprecated Import it from `@sealane/ledger/recovery`. */
  type ShareHolders,
} from "../recovery.js";
export {
  /** @deprecated Use `Ledger.viewHistory`. */
  ViewStarts as ViewHistory,
} from "../snapshot/view-starts.js";
export {
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type DecodedSnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  decodeSnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type EncodedSnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  encodeSnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type LedgerBase,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  parseSnapshotName,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  SNAPSHOT_EVIDENCE_TABLE,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  SNAPSHOT_FILE_BYTES_MAX,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type SnapshotEntry,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type SnapshotInput,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type SnapshotMap,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type SnapshotMapState,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type SnapshotName,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  snapshotBase,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  snapshotEvidence,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  snapshotSteps,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type VerifiedSnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  type VerifySnapshotOptions,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  verifySnapshot,
  /** @deprecated Import it from `@sealane/ledger/snapshot`. */
  verifySnapshotFile,
} from "../snapshot.js";
export type {
  /** @deprecated Use `CryptoSuite`. */
  TreeSuite,
} from "../tree/merkle-tree.js";
export {
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  type FiguresOptions,
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  type FiguresResult,
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  type LedgerFigures,
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  ledgerFigures,
} from "./figures/ledger-figures.js";
export type {
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  SnapshotFigures,
} from "./figures/snapshot-figures.js";
export type {
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  FileFigures,
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  SignatureFigures,
} from "./figures/tally.js";
export type {
  /** @deprecated Compute the figures that you need from `verifiedEntries`. */
  TransactionFigures,
} from "./figures/transaction-figures.js";
