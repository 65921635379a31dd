/**
 * Entry point `@sealane/ledger/witness`: lets outsiders vouch that a ledger has only one history
 * (docs/spec/witnesses.md). It does no I/O, and runs in a browser.
 */
export {
  type Cosignature,
  type LogCheckpoint,
  openCheckpoint,
  type SignedCheckpoint,
  signCheckpoint,
  verifyCosignatures,
} from "./witness/checkpoint.js";
export { WitnessError, type WitnessErrorCode } from "./witness/errors.js";
export { type ExtendedLog, type ExtendOptions, extendLog, type LogProgress } from "./witness/extend-log.js";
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
export { NOTE_BYTES_MAX } from "./witness/note.js";
export { type PolicyWitness, parsePolicy, quorumTime, type WitnessPolicy } from "./witness/policy.js";
export {
  buildWitnessProof,
  type QuorumOptions,
  type VerifyWitnessProofOptions,
  verifyWitnessProof,
  WITNESS_PROOF_BYTES_MAX,
  type WitnessedCheckpoint,
  type WitnessedFacts,
} from "./witness/proof.js";
export { decideCosigning, formatCosignRequest, type WitnessDecision, type WitnessState } from "./witness/protocol.js";
export { type LogPlace, type LogSource, TileReader } from "./witness/tiles.js";
export { type LedgerRoot, verifyWitnessedRoot } from "./witness/witnessed-root.js";
