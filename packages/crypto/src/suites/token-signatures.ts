/**
 * Checks the signatures of JSON Web Tokens (RFC 7515). It is not part of `CryptoSuite`, because
 * most issuers sign with RSA.
 */

/** A public key as issuers publish it (RFC 7517). */
export interface PublicJwk {
  readonly kty: "RSA" | "EC" | "OKP";
  /** Names the key among those of the issuer. */
  readonly kid?: string;
  /** If it is there, the key is only for this algorithm. */
  readonly alg?: string;
  /** The modulus and the exponent of an RSA key. */
  readonly n?: string;
  readonly e?: string;
  /** The curve and the point of any other key. */
  readonly crv?: string;
  readonly x?: string;
  readonly y?: string;
}

export interface TokenSignatures {
  /**
   * @param algorithm - The `alg` of the token: RS, PS or ES with 256, 384 or 512, or EdDSA with
   *   Ed25519. An RSA key needs at least 2,048 bits.
   * @returns false for every failure, also when the key is not for this algorithm.
   */
  verify(algorithm: string, key: PublicJwk, message: Uint8Array, signature: Uint8Array): boolean;
}
