/**
 * Entry point `@sealane/ledger/append`: for programs that write a ledger, such as a node. It also
 * exports the layout of an entry, for programs that read its fields themselves.
 */

export {
  type Claim,
  contentOf,
  type FormerIdentity,
  type Moment,
  parseStatement,
  ReceiptError,
  SALT_BYTES,
  statementText,
} from "@sealane/verify/parts";
export type { LedgerStorage, StorageStats, StoredEntry } from "./chunks/ledger-storage.js";
export type { ServiceSigner } from "./cose/sign-cose.js";
export { addStamp, firstStamp, lastChangeOf, lastTime, type StampedState, trailHead } from "./entry/add-stamp.js";
export { type EntryInput, encodeEntry } from "./entry/encode-entry.js";
export { entriesDigest, parseEntryHeader, splitEntries } from "./entry/entry-header.js";
export { isSignatureEntry } from "./entry/is-signature-entry.js";
export { commitEvidence } from "./entry/ledger-secrets.js";
export {
  ENDORSED_CERTIFICATES_TABLE,
  FORMER_SERVICES_TABLE,
  NODES_INFO_TABLE,
  SERVICE_INFO_TABLE,
} from "./entry/service-tables.js";
export { SINGLE_KEY } from "./entry/signature-record.js";
export { CALLER_TABLE, isProvable, REMOVED_TABLE, STAMP_TABLE, timeOf, trailBefore } from "./entry/stamp.js";
export { STATEMENT_TABLE, statementWrites } from "./entry/statement-entry.js";
export {
  CHUNK_BYTES_DEFAULT,
  ENTRY_BYTES_MAX,
  FLAG_CHUNK_ENDS_AFTER,
  FLAG_CHUNK_ENDS_BEFORE,
  IV_OFFSET,
  PUBLIC_LENGTH_OFFSET,
  TAG_OFFSET,
} from "./limits.js";
export { Ledger, type LedgerEntry, type LedgerOptions, type SignatureEntry } from "./log/ledger.js";
export { LaterLinks } from "./prove/later-links.js";
export { type ExportQuestion, makeExportPage, makeRecordedExportPage } from "./prove/make-export.js";
export { draftKeyProof, type KeyQuestion, makeKeyProof } from "./prove/make-proof.js";
export { makeStatePage, type StateQuestion } from "./prove/make-state.js";
export type { Making, Prover, WantedEntry } from "./prove/page-maker.js";
export type { Draft } from "./prove/recoveries.js";
export { makeConsistencyReceipt, signIdentities } from "./prove/vouch.js";
export { MerkleTree } from "./tree/merkle-tree.js";
