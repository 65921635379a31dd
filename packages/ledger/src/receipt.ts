/**
 * Entry point `@sealane/ledger/receipt`: the receipt verifier alone, small enough for a web page.
 */
export { ReceiptError, type ReceiptErrorCode } from "./receipt/errors.js";
export type { ReceiptFacts, ReceiptStep } from "./receipt/facts.js";
export { type JsonReceipt, RECEIPT_BYTES_MAX } from "./receipt/read-receipt.js";
export {
  type ReceiptCrypto,
  type SubtleLike,
  suiteCrypto,
  type VerifyingKey,
  webCrypto,
} from "./receipt/receipt-crypto.js";
export { type VerifyReceiptOptions, verifyReceipt } from "./receipt/verify-receipt.js";

// These compare a receipt with later roots and keys. A bundle that does not use them omits them.

export { type ConfirmedReceipt, type ConfirmReceiptOptions, confirmReceipt } from "./receipt/confirm-receipt.js";
export {
  type ConsistencyFacts,
  isConsistencyReceipt,
  type VerifyConsistencyOptions,
  verifyConsistencyReceipt,
} from "./receipt/consistency-receipt.js";
export { type ContradictionCode, ContradictionError } from "./receipt/contradiction.js";
export { type FormerIdentity, requireBeforeEnd, verifyIdentities } from "./receipt/identities.js";
export { type ReceiptStatement, statementOf } from "./receipt/statement.js";
