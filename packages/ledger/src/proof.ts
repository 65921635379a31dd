/**
 * Entry point `@sealane/ledger/proof`: the steps that check a proof. They live in
 * `@sealane/verify`, whose function `verify` checks any file.
 */

export {
  type Anchor,
  anchorOf,
  type Basis,
  ExportCheck,
  type ExportFacts,
  isProof,
  type Moment,
  PROOF_BYTES_MAX,
  type ProofFacts,
  type ProofOptions,
  type ProvenChange,
  type Recovery,
  type Reference,
  type Shown,
  StateCheck,
  type StateFacts,
  shownBytes,
  verifyProof,
} from "@sealane/verify/parts";
