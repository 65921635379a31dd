/**
 * Entry point `@sealane/ledger/receipt`: the receipt verifier alone, small enough for a web page.
 */

export type { ReceiptFacts, ReceiptStep } from "@sealane/verify/parts";
export {
  type JsonReceipt,
  RECEIPT_BYTES_MAX,
  type ReceiptCrypto,
  ReceiptError,
  type ReceiptErrorCode,
  type SubtleLike,
  suiteCrypto,
  type VerifyingKey,
  type VerifyReceiptOptions,
  verifyReceipt,
  webCrypto,
} from "@sealane/verify/parts";

// These compare a receipt with later roots and keys. A bundle that does not use them omits them.

export {
  type ConfirmedReceipt,
  type ConfirmReceiptOptions,
  type ConsistencyFacts,
  type ContradictionCode,
  ContradictionError,
  confirmReceipt,
  type FormerIdentity,
  isConsistencyReceipt,
  type ReceiptStatement,
  requireBeforeEnd,
  statementOf,
  type VerifyConsistencyOptions,
  verifyConsistencyReceipt,
  verifyIdentities,
} from "@sealane/verify/parts";
