/**
 * Entry point `@sealane/ledger/proof`: verifies what was written, by whom and when. It needs no
 * node, and runs in a browser.
 */
export { type Shown, shownBytes } from "./entry/shown-maps.js";
export { type Moment, PROOF_BYTES_MAX } from "./proof/document.js";
export { ExportCheck, type ExportFacts } from "./proof/export-check.js";
export type { Anchor, Basis, ProofOptions, ProvenChange } from "./proof/page-check.js";
export { anchorOf, isProof, type ProofFacts, verifyProof } from "./proof/verify-proof.js";
