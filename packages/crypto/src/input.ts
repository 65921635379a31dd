/**
 * Entry point `@sealane/crypto/input`: reads text, certificates and public keys as people supply
 * them, and returns the one strict form. It also runs in a browser. Bytes between nodes and in
 * ledgers never pass through it.
 */
export { type Block, decodeAscii, readBase64, readPem } from "./input/armor.js";
export { looksLikeKey, readBlocks } from "./input/blocks.js";
export { readCertificates, readChain, readPublicKey } from "./input/certificates.js";
export { InputError, type InputErrorCode } from "./input/errors.js";
export { decodeText, decodeTextStream } from "./input/text.js";
