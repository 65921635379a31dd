/** Entry point `@sealane/crypto/internal`: what only sibling packages need. It is not promised. */
export { type Issued, readIssued, type SignatureScheme } from "./certificates/read-issued.js";
