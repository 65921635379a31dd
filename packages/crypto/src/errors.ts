/** The errors of this package. None of them holds a key, a secret or bytes of the refused input. */

/**
 * Why a key or an encoding was refused.
 * - `malformed`: it is not the expected ASN.1 structure, or not PEM.
 * - `not-canonical`: it is readable, but not in the only valid DER encoding. It has long lengths,
 *   trailing bytes or explicit defaults.
 * - `unsupported-algorithm`: it is not an elliptic-curve key.
 * - `unsupported-curve`: it does not name the curve P-384 or P-256.
 * - `bad-point`: the point is compressed, infinite, off the curve or has the wrong length.
 * - `bad-scalar`: the private value is outside 1 to n − 1, or has the wrong length.
 * - `key-mismatch`: a private key file holds the public key of another private key.
 * - `bad-signature`: r or s is 0, negative, too large or not minimally encoded, so the signature
 *   cannot be converted.
 */
export type CryptoErrorCode =
  | "malformed"
  | "not-canonical"
  | "unsupported-algorithm"
  | "unsupported-curve"
  | "bad-point"
  | "bad-scalar"
  | "key-mismatch"
  | "bad-signature";

/** A key or an encoding was refused. The same bytes will always be refused, so do not retry. */
export class CryptoError extends Error {
  override readonly name = "CryptoError";
  readonly code: CryptoErrorCode;
  constructor(code: CryptoErrorCode, what: string) {
    super(`${what} refused: ${code}`);
    this.code = code;
  }
}

/**
 * Why a certificate was refused.
 * - `too-large`: it has more than `CERTIFICATE_BYTES_MAX` bytes.
 * - `malformed`: it is not an X.509 certificate.
 * - `not-canonical`: it is not in the only valid DER encoding, or bytes follow it.
 * - `unsupported-version`: it is not X.509 version 3.
 * - `unsupported-algorithm`: its algorithm is not ECDSA with SHA-256 or SHA-384.
 * - `unsupported-curve`: its key is on a curve that is not allowed here.
 * - `bad-public-key`: its key is not a point of its curve.
 * - `bad-validity`: its times of validity break RFC 5280 §4.1.2.5.
 * - `duplicate-extension`: it has an extension twice.
 * - `bad-extension`: an extension that this package reads is malformed.
 * - `unknown-critical-extension`: it has a critical extension that this package does not know.
 * - `anchor-not-ca`: the service certificate may not issue certificates.
 * - `not-end-entity`: a node's certificate may issue certificates.
 * - `wrong-usage`: its key may not sign, or may be used neither as a server nor as a client.
 * - `issuer-mismatch`: it names another issuer than the service.
 * - `authority-key-mismatch`: it names another key than the service's.
 * - `bad-signature`: the service did not sign it.
 * - `not-yet-valid`, `expired`: the time is outside its validity or that of the service
 *   certificate. This is checked only if the caller gives a time.
 */
export type CertificateErrorCode =
  | "too-large"
  | "malformed"
  | "not-canonical"
  | "unsupported-version"
  | "unsupported-algorithm"
  | "unsupported-curve"
  | "bad-public-key"
  | "bad-validity"
  | "duplicate-extension"
  | "bad-extension"
  | "unknown-critical-extension"
  | "anchor-not-ca"
  | "not-end-entity"
  | "wrong-usage"
  | "issuer-mismatch"
  | "authority-key-mismatch"
  | "bad-signature"
  | "not-yet-valid"
  | "expired";

/**
 * A certificate was refused. Log the code, and tell the peer nothing. Only a certificate that is
 * `not-yet-valid` can be accepted later.
 */
export class CertificateError extends Error {
  override readonly name = "CertificateError";
  readonly code: CertificateErrorCode;
  /** Names the field and the rule that it breaks, if the code alone does not. */
  declare readonly rule?: string;
  constructor(code: CertificateErrorCode, options?: ErrorOptions & { readonly rule?: string }) {
    const rule = options?.rule;
    super(`certificate refused: ${code}${rule === undefined ? "" : ` (${rule})`}`, options);
    this.code = code;
    if (rule !== undefined) this.rule = rule;
  }
}
