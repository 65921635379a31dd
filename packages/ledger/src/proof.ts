/**
 * Entry point `@sealane/ledger/proof`: verifies what was written, by whom and when. It needs no
 * node, and runs in a browser.
 */

export type { Anchor, Basis, ProofOptions, ProvenChange } from "@sealane/verify/parts";
export {
  anchorOf,
  ExportCheck,
  type ExportFacts,
  isProof,
  type Moment,
  PROOF_BYTES_MAX,
  type ProofFacts,
  type Shown,
  shownBytes,
  verifyProof,
} from "@sealane/verify/parts";
