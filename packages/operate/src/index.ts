/** What the operators of a service run beside its nodes. It needs Node.js, and prints nothing. */
export { type BackUpNodeOptions, backUpNode } from "./backup/back-up-node.js";
export type { NodeBackedUp } from "./backup/back-up-to.js";
export { prepareRestore, type RestoreRequest } from "./backup/prepare-restore.js";
export type { CertificateSource } from "./certificate.js";
export { OperateError, type OperateErrorCode } from "./errors.js";
export {
  historyFromLedger,
  type LedgerHistory,
  type LedgerHistoryOptions,
  storedValue,
} from "./history/key-history.js";
export { type CheckedLedger, type CheckLedgerOptions, checkLedger } from "./ledger/check-ledger.js";
export { type ConfirmWithLedgerOptions, confirmWithLedger } from "./ledger/confirm-with-ledger.js";
export {
  exportFromLedger,
  type LedgerEnd,
  type LedgerExportOptions,
  type LedgerExportPage,
  type LedgerProof,
  type LedgerProofOptions,
  proveFromLedger,
} from "./ledger/prove-from-ledger.js";
export type { QuoteFindings } from "./ledger/quotes.js";
export {
  type CheckConsortiumOptions,
  type CheckedConsortium,
  type ConsortiumDifference,
  type ConsortiumDifferenceCode,
  checkConsortium,
  memberKeysOf,
} from "./members/check-consortium.js";
export type { ExpectedMember } from "./members/fingerprints.js";
export type { TimestampAnswer } from "./publisher/ask-authority.js";
export type { WitnessAnswer } from "./publisher/ask-witness.js";
export type { AuthorityOptions } from "./publisher/authorities.js";
export { openPublisher, type PublisherOptions } from "./publisher/open-publisher.js";
export type { Publisher } from "./publisher/publisher.js";
export type { Round } from "./publisher/round.js";
export { type RunningWitness, startWitness, type WitnessOptions } from "./witness/start-witness.js";
