/**
 * Entry point `@sealane/verify/parts`: the formats and single steps behind `verify`. They are for
 * programs that make evidence, such as a node or a witness, or that check it page by page.
 */

export { readBatch, readErased } from "./audit-file/batches.js";
export {
  type AuditFacts,
  AuditFileCheck,
  type AuditRow,
  EVENTS_FORMAT,
  EVENTS_FORMAT_2,
} from "./audit-file/events.js";
export { CALLERS_LINE } from "./audit-file/file-check.js";
export { DEPTH, eventText, rawMembers } from "./audit-file/layers.js";
export {
  auditFileEnd,
  auditFilePage,
  DATA_START,
  firstLine,
  HEAD_BYTES,
  isAuditFile,
  linesOf,
  readAuditLines,
  readCertificate,
  readFirstLine,
} from "./audit-file/lines.js";
export { type Notice, Notices, type Span } from "./audit-file/notices.js";
export {
  COSE,
  COSE_ALGORITHMS,
  type CoseHeader,
  type CoseSign1,
  coseSignedBytes,
  decodeCoseSign1,
} from "./cose/cose-sign1.js";
export { COLUMNS_MAX, cellText, columnsOf } from "./describe/columns.js";
export { actorText, columnLines, keyText, nameText, type ShownEvent, showEvent } from "./describe/events.js";
export { describeExport, describeProof, describeState } from "./describe/pages.js";
export { counted, type Description, iso, userFields } from "./describe/words.js";
export { identify, KIND_NAMES } from "./kinds.js";
export { LEVEL_TEXTS, LEVELS, type Level } from "./level.js";
export { emptyLogRoot, ledgerJoin, logJoin, logLeaf } from "./merkle/hash-rules.js";
export {
  type ConsistencyProof,
  consistencyClimb,
  DIGEST_BYTES,
  Frontier,
  foldPath,
  inclusionClimb,
  type Join,
  type LeafRange,
  type ProofStep,
  rootOf,
  subtreesOf,
} from "./merkle/tree.js";
export { bundleText } from "./proof/bundle.js";
export { compareBytes, type Shown, shownBytes } from "./proof/bytes.js";
export { USERS_MAP } from "./proof/callers.js";
export { canonicalJson } from "./proof/canonical-json.js";
export { type Decoded, decoded, decodedJson } from "./proof/decoded.js";
export {
  contentOf,
  EXPORT_FORMAT,
  EXPORT_FORMAT_2,
  type ExportPage,
  type HiddenContent,
  type KeyProof,
  type Moment,
  membersIn,
  type OpenedRecovery,
  type OpenedStamp,
  type OpenedStatement,
  type OpenedTransaction,
  type Page,
  PROOF_BYTES_MAX,
  PROOF_FORMAT,
  PROOF_FORMAT_2,
  STATE_FORMAT,
  type StatePage,
  type TimedTransaction,
  unsignedText,
  writePage,
} from "./proof/document.js";
export { ExportCheck } from "./proof/export-check.js";
export type {
  Anchor,
  Basis,
  ExportFacts,
  KeyAnswer,
  NoAnswer,
  PeriodAnswer,
  ProofFacts,
  ProvenChange,
  Recovery,
  Reference,
  StateFacts,
  UserRecord,
} from "./proof/facts.js";
export type { ProofOptions } from "./proof/page-check.js";
export { changeBytes, headBytes, hiddenBytes, mapBytes, putU32, SALT_BYTES } from "./proof/preimages.js";
export { StateCheck } from "./proof/state-check.js";
export {
  type Claim,
  parseStatement,
  type Statement,
  stateDigestBytes,
  statementCaller,
  statementText,
} from "./proof/statement.js";
export { anchorOf, isProof, verifyProof } from "./proof/verify-proof.js";
export { type ConfirmedReceipt, type ConfirmReceiptOptions, confirmReceipt } from "./receipt/confirm-receipt.js";
export {
  type ConsistencyFacts,
  isConsistencyReceipt,
  type VerifyConsistencyOptions,
  verifyConsistencyReceipt,
} from "./receipt/consistency-receipt.js";
export { type ContradictionCode, ContradictionError } from "./receipt/contradiction.js";
export { isOtherSigner, ReceiptError, type ReceiptErrorCode } from "./receipt/errors.js";
export type { ReceiptFacts, ReceiptStep } from "./receipt/facts.js";
export {
  type FormerIdentity,
  IDENTITIES_FORMAT,
  identitiesBytes,
  requireBeforeEnd,
  verifyIdentities,
} from "./receipt/identities.js";
export { type JsonReceipt, RECEIPT_BYTES_MAX } from "./receipt/read-receipt.js";
export {
  type ReceiptCrypto,
  type SubtleLike,
  suiteCrypto,
  type VerifyingKey,
  webCrypto,
} from "./receipt/receipt-crypto.js";
export { type ReceiptStatement, statementOf } from "./receipt/statement.js";
export { type VerifyReceiptOptions, verifyReceipt } from "./receipt/verify-receipt.js";
export { timestampsFor } from "./timestamp/choose.js";
export {
  type FileTimestamp,
  listTimestamps,
  TIMESTAMP_INDEX,
  TOKEN_BYTES_MAX,
  timestampName,
} from "./timestamp/stamps.js";
export { quoted, visibleText } from "./visible-text.js";
export { addWitnesses, lastSeqnoOf } from "./witness/add-witnesses.js";
export {
  type Cosignature,
  cosign,
  type LogCheckpoint,
  openCheckpoint,
  parseCheckpoint,
  type SignedCheckpoint,
  signCheckpoint,
  verifyCosignatures,
} from "./witness/checkpoint.js";
export { WitnessError, type WitnessErrorCode } from "./witness/errors.js";
export { readHash, readNumber, splitAtNote } from "./witness/fields.js";
export {
  createSigner,
  formatKey,
  formatSigner,
  type KeyRole,
  type NoteKey,
  type NoteSigner,
  parseKey,
  parseSigner,
} from "./witness/keys.js";
export { isConsistent, type TreeHead } from "./witness/log-proofs.js";
export { NOTE_BYTES_MAX } from "./witness/note.js";
export { type PolicyWitness, parsePolicy, quorumTime, type WitnessPolicy } from "./witness/policy.js";
export {
  buildWitnessProof,
  type QuorumOptions,
  readNote,
  type VerifyWitnessProofOptions,
  verifyQuorum,
  verifyWitnessProof,
  WITNESS_PROOF_BYTES_MAX,
  type WitnessedCheckpoint,
  type WitnessedFacts,
} from "./witness/proof.js";
export {
  countAt,
  ENTRY_PREFIX,
  type LogPlace,
  type LogSource,
  readTile,
  TILE_WIDTH,
  type TileLevel,
  TileReader,
  tilePath,
  tilesDoNotFit,
} from "./witness/tiles.js";
export { type LedgerRoot, verifyWitnessedRoot } from "./witness/witnessed-root.js";
