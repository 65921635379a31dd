/**
 * Entry point `@sealane/ledger/witness`: lets outsiders vouch that a ledger has only one history
 * (docs/spec/witnesses.md). It does no I/O, and runs in a browser.
 */
export {
  buildWitnessProof,
  type Cosignature,
  createSigner,
  formatKey,
  formatSigner,
  type KeyRole,
  type LedgerRoot,
  type LogCheckpoint,
  type LogPlace,
  type LogSource,
  NOTE_BYTES_MAX,
  type NoteKey,
  type NoteSigner,
  openCheckpoint,
  type PolicyWitness,
  parseKey,
  parsePolicy,
  parseSigner,
  type QuorumOptions,
  quorumTime,
  type SignedCheckpoint,
  signCheckpoint,
  TileReader,
  type VerifyWitnessProofOptions,
  verifyCosignatures,
  verifyWitnessedRoot,
  verifyWitnessProof,
  WITNESS_PROOF_BYTES_MAX,
  WitnessError,
  type WitnessErrorCode,
  type WitnessedCheckpoint,
  type WitnessedFacts,
  type WitnessPolicy,
} from "@sealane/verify/parts";
export { type ExtendedLog, type ExtendOptions, extendLog, type LogProgress } from "./witness/extend-log.js";
export { decideCosigning, formatCosignRequest, type WitnessDecision, type WitnessState } from "./witness/protocol.js";
