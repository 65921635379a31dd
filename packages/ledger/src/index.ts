/**
 * Entry point `@sealane/ledger`: reads and verifies a ledger, answers queries of its history, and
 * builds receipts. It does no I/O: `@sealane/ledger/files` opens directories.
 *
 * Everybody can read public maps, and the sizes of private ones. Anyone who has the ledger secrets
 * can read everything, and can encrypt false entries. Only the signatures of trusted nodes show
 * which entries are real.
 */

export type { Shown } from "@sealane/verify/parts";
export { entriesFrom, type PlacedEntry } from "./chunks/chunk-walk.js";
export { directoryReader } from "./chunks/directory-reader.js";
export {
  findTransaction,
  type KeyChange,
  type QueryOptions,
  queryEntries,
  queryKey,
  type RangeOptions,
} from "./chunks/historical-queries.js";
export { type LedgerFile, type LedgerSource, memorySource } from "./chunks/ledger-source.js";
export type { EntryReader } from "./chunks/ledger-storage.js";
export * from "./deprecated/exports.js";
export { type DecodedEntry, decodeEntry } from "./entry/decode-entry.js";
export { type LedgerSecret, LedgerSecrets } from "./entry/ledger-secrets.js";
export { type ShownMap, shownMaps } from "./entry/shown-maps.js";
export type { CoseOnlyRecord, SignatureRecord } from "./entry/signature-record.js";
export { LedgerError, type LedgerErrorCode } from "./errors.js";
export {
  type BuiltReceipt,
  buildReceipt,
  type ReceiptOptions,
  receiptOf,
  type SourceReceiptOptions,
} from "./prove/build-receipt.js";
export { type FromLedger, type LedgerProverOptions, proveKey, provePeriod } from "./prove/ledger-prover.js";
export { parseLedgerSecrets } from "./recovery/secrets-file.js";
export { type ContainsResult, type ReceiptFinding, verifyLedgerContains } from "./verify/contains.js";
export type {
  Checkpoint,
  LedgerRefused,
  LedgerVerified,
  TableWatcher,
  TrustState,
  VerifiedEntry,
  VerifyOptions,
  VerifyResult,
} from "./verify/verification.js";
export { verifiedEntries, verifyLedger } from "./verify/verify-ledger.js";
export { type StatementFindings, verifyStatements } from "./verify/verify-statements.js";
