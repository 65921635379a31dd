/**
 * Entry point `@sealane/attestation/policy`: quotes as data, and the rules that allow them. It
 * checks no signature, so it needs no cryptography and runs everywhere.
 */
export { AttestationError, type AttestationErrorCode } from "./errors.js";
export { checkClaims, nodeIdOf, type Policy, policyOf } from "./policy/check.js";
export { parsePolicy, type WrittenPolicy } from "./policy/parse-policy.js";
export { describeTcb, isAtLeast, knownWeakness, type Product, productOf } from "./policy/products.js";
export {
  type Claims,
  parseQuote,
  type QuoteVerifier,
  quoteOfAnswer,
  type SnpClaims,
  type VirtualClaims,
} from "./policy/quote.js";
export { Quote, QuoteFormat } from "./policy/quote-schemas.js";
export { missingRemedies, processorOfRemedy, remediesOf } from "./policy/remedies.js";
export {
  type Allowance,
  allowancesOf,
  MODE_TABLE,
  POLICY_TABLES,
  readPolicy,
  remedyRow,
  tableRow,
} from "./policy/tables.js";
export { VIRTUAL_MEASUREMENT, verifyVirtualQuote, virtualQuote } from "./policy/virtual.js";
export { warningsOf } from "./policy/warnings.js";
