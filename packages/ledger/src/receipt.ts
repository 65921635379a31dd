/**
 * Entry point `@sealane/ledger/receipt`: the steps that check a receipt. They live in
 * `@sealane/verify`, whose function `verify` checks any file.
 */

export {
  type ConfirmedReceipt,
  type ConfirmReceiptOptions,
  type ConsistencyFacts,
  type ContradictionCode,
  ContradictionError,
  confirmReceipt,
  type FormerIdentity,
  isConsistencyReceipt,
  type JsonReceipt,
  RECEIPT_BYTES_MAX,
  type ReceiptCrypto,
  ReceiptError,
  type ReceiptErrorCode,
  type ReceiptFacts,
  type ReceiptStatement,
  type ReceiptStep,
  requireBeforeEnd,
  type SubtleLike,
  statementOf,
  suiteCrypto,
  type VerifyConsistencyOptions,
  type VerifyingKey,
  type VerifyReceiptOptions,
  verifyConsistencyReceipt,
  verifyIdentities,
  verifyReceipt,
  webCrypto,
} from "@sealane/verify/parts";
