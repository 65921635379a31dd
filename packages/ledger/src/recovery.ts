/**
 * Entry point `@sealane/ledger/recovery`: stores the ledger secrets encrypted for the members of a
 * service, and recovers them from enough shares.
 */

export { SIGNATURES_TABLE } from "./entry/signature-record.js";
export { makeRecovery, type NewSecret, type ShareHolders } from "./recovery/make-recovery.js";
export { readRecovery } from "./recovery/read-recovery.js";
export {
  type RecoveredSecrets,
  type RecoveryRecords,
  recoverSecrets,
} from "./recovery/recover-secrets.js";
export { HISTORICAL_SECRET_TABLE, RECOVERY_SHARES_TABLE, type RecoveryShares } from "./recovery/recovery-records.js";
export { type VerifiedRecovery, type VerifyRecoveryOptions, verifyRecovery } from "./recovery/verify-recovery.js";
export { findReceipt, type RootAt } from "./verify/contains.js";
