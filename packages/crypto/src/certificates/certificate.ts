/**
 * Reads certificates and checks their public keys. `verifyEndorsement` decides whether to trust
 * one.
 */

import { CertificateError, type CertificateErrorCode, CryptoError } from "../errors.js";
import type { CryptoSuite, PublicKey } from "../suite.js";
import { type CertificateFields, readCertificate } from "./read-certificate.js";

export { CERTIFICATE_BYTES_MAX, type KeyUsageName } from "./fields.js";
export type { AuthorityReference, CertificateExtension } from "./read-certificate.js";

/** The contents of a certificate. They prove nothing: no signature has been checked. */
export interface Certificate extends Omit<CertificateFields, "spki"> {
  readonly der: Uint8Array;
  readonly publicKey: PublicKey;
}

/**
 * Reads one certificate without trusting it.
 * @param der - At most `CERTIFICATE_BYTES_MAX` bytes. Copied.
 * @throws {CertificateError} "too-large", "malformed", "not-canonical", "unsupported-version",
 * "unsupported-algorithm", "unsupported-curve", "bad-public-key", "bad-validity",
 * "duplicate-extension", "bad-extension".
 * @example
 * const certificate = parseCertificate(suite, pemDecode("CERTIFICATE", text));
 */
export function parseCertificate(suite: CryptoSuite, der: Uint8Array): Certificate {
  const copy = new Uint8Array(der); // also turns a Buffer into a plain array
  const { spki, ...fields } = readCertificate(copy);
  try {
    return { der: copy, publicKey: suite.importPublicKey(spki), ...fields };
  } catch (cause) {
    throw new CertificateError(keyRefusal(cause), {
      cause,
      rule: "its key must be an uncompressed point of P-256 or P-384",
    });
  }
}

function keyRefusal(cause: unknown): CertificateErrorCode {
  const code = cause instanceof CryptoError ? cause.code : undefined;
  if (code === "unsupported-algorithm" || code === "unsupported-curve" || code === "not-canonical") return code;
  return "bad-public-key";
}
