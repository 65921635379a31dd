/**
 * Entry point `@sealane/crypto/files`: the part of `@sealane/crypto/input` that needs Node. It
 * reads files up to a size, and keys in every form that OpenSSL writes.
 */
export {
  readEncryptionKey,
  readMemberKey,
  readPrivateKey,
  readTlsIdentity,
  type TlsInput,
} from "./files/keys.js";
export { readInputFile, shownPath } from "./files/read-file.js";
export { readServiceCertificate } from "./files/service-certificate.js";
