/**
 * Entry point `@sealane/attestation`: verifies reports of AMD SEV-SNP, and asks Linux for one. It
 * opens no file and no connection itself, and reads no clock.
 */
export { type Demand, demand } from "./demand.js";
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
export { type Allowance, allowancesOf, POLICY_TABLES, readPolicy, remedyRow, tableRow } from "./policy/tables.js";
export { VIRTUAL_MEASUREMENT, verifyVirtualQuote, virtualQuote } from "./policy/virtual.js";
export { warningsOf } from "./policy/warnings.js";
export { readEndorsements, validFromMs } from "./snp/endorsements.js";
export { unverifiedClaims } from "./snp/report.js";
export { type RequestOptions, requestQuote, type TsmFiles } from "./snp/request.js";
export { verifyQuote, verifyReport } from "./snp/verify.js";
