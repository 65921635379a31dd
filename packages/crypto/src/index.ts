/** Entry point `@sealane/crypto`: everything that also runs outside of Node. */

export {
  type AuthorityReference,
  CERTIFICATE_BYTES_MAX,
  type Certificate,
  type CertificateExtension,
  type KeyUsageName,
  parseCertificate,
} from "./certificates/certificate.js";
export {
  type CertificateTimes,
  createSelfSigned,
  createServiceIdentity,
  type EndorseOptions,
  endorse,
  endorseService,
  type ServiceIdentity,
  type ServiceOptions,
  type SubjectOptions,
} from "./certificates/certificate-create.js";
export { DerReader } from "./certificates/der-reader.js";
export { type EndorsementOptions, verifyEndorsement } from "./certificates/endorsement.js";
export { EndorsementCache, type VerifiedPair } from "./certificates/endorsement-cache.js";
export { type CertificateFields, readCertificate } from "./certificates/read-certificate.js";
export * from "./deprecated.js";
export { pemDecode, pemEncode } from "./encoding/pem.js";
export { signatureFromDer, signatureToDer } from "./encoding/signature-encoding.js";
export { spkiHash } from "./encoding/spki-hash.js";
export { CertificateError, type CertificateErrorCode, CryptoError, type CryptoErrorCode } from "./errors.js";
export {
  AEAD_TAG_BYTES,
  type AeadKey,
  type CryptoSuite,
  type Curve,
  type HashName,
  type HashStream,
  type KeyPair,
  type OpeningStream,
  type PrivateKey,
  type PublicKey,
  type SealedBytes,
  type SealingStream,
} from "./suite.js";
export type { KeyWrapping, WrappingKeyPair } from "./suites/key-wrapping.js";
export type { MlKem } from "./suites/ml-kem.js";
export { nobleSuite } from "./suites/noble-suite.js";
export type { PublicJwk, TokenSignatures } from "./suites/token-signatures.js";
export { withRandom } from "./suites/with-random.js";
