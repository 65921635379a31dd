/**
 * Entry point `@sealane/crypto/internal`: what only sibling packages need. It may change in any
 * release.
 */
export { type Issued, readIssued, type SignatureScheme } from "./certificates/read-issued.js";
