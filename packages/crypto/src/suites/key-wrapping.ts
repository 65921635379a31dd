/**
 * Encrypts a short secret for the holder of a key. This is how each trusted node gets a new ledger
 * secret through the ledger. As in CCF, it is RSA-OAEP with SHA-256 and no label, under a key of
 * 2,048 bits (RFC 8017 §7.1). It is not part of `CryptoSuite`, because RSA in plain JavaScript is
 * slow, and its time depends on the key.
 */

export interface WrappingKeyPair {
  /** A SubjectPublicKeyInfo in PEM, like CCF's `encryption_pub_key`. */
  readonly publicKey: string;
  /** PKCS#8 in DER. A secret. */
  readonly privateKey: Uint8Array;
}

export interface KeyWrapping {
  generateKeyPair(): WrappingKeyPair;
  /**
   * Encrypts a secret.
   * @param publicKey - PEM.
   * @param secret - At most 190 bytes.
   * @throws {CryptoError} "malformed" or "unsupported-algorithm" if `publicKey` is not an RSA key
   * of 2,048 bits.
   * @throws {RangeError} for a longer secret.
   */
  wrap(publicKey: string, secret: Uint8Array): Uint8Array;
  /**
   * Decrypts a secret.
   * @returns `undefined` for every failure, so nobody learns why it failed.
   */
  unwrap(privateKey: Uint8Array, wrapped: Uint8Array): Uint8Array | undefined;
}

/** Nodes and clients of every release refuse other sizes. */
export const MODULUS_BITS = 2_048;
/** The modulus has 256 bytes. OAEP uses two hashes and two bytes of it (RFC 8017 §7.1.1). */
export const WRAPPED_SECRET_BYTES_MAX = 256 - 2 * 32 - 2;

export function checkSecretLength(secret: Uint8Array): void {
  if (secret.length > WRAPPED_SECRET_BYTES_MAX) {
    throw new RangeError(`a secret of ${secret.length} bytes is longer than ${WRAPPED_SECRET_BYTES_MAX}`);
  }
}
