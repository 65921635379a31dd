/**
 * The two cryptographic operations that the receipt verifier needs. Web Crypto and every suite of
 * `@sealane/crypto` can provide them.
 */
import type { CryptoSuite } from "@sealane/crypto";

/** A public key from a certificate. */
export interface VerifyingKey {
  readonly curve: "P-384" | "P-256";
  /** The length of r and of s in a signature: 48 or 32 bytes. */
  readonly fieldBytes: number;
  /** The hash that belongs to the curve. */
  readonly hash: "SHA-384" | "SHA-256";
  /**
   * SubjectPublicKeyInfo in DER, with an uncompressed point. Nobody has checked yet that the point
   * is on the curve.
   */
  readonly spki: Uint8Array;
}

export interface ReceiptCrypto {
  /** 32 bytes. */
  sha256(bytes: Uint8Array): Promise<Uint8Array> | Uint8Array;
  /**
   * Verifies an ECDSA signature (FIPS 186-5 §6.4).
   * @param signature - Raw r ‖ s.
   * @returns false also if the key is not on its curve.
   */
  verify(
    key: VerifyingKey,
    hash: "SHA-256" | "SHA-384",
    message: Uint8Array,
    signature: Uint8Array,
  ): Promise<boolean> | boolean;
}

/**
 * @param suite - A crypto suite, or just these three operations.
 * @example
 * const crypto = suiteCrypto(nobleSuite);
 * const facts = await verifyReceipt(bytes, { crypto, serviceCertificate });
 */
export function suiteCrypto(suite: Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">): ReceiptCrypto {
  return {
    sha256: (bytes) => suite.sha256(bytes),
    verify: ({ spki }, hash, message, signature) => {
      try {
        return suite.verify(suite.importPublicKey(spki), message, signature, hash);
      } catch {
        // Only `importPublicKey` throws here, for a point that is not on the curve.
        return false;
      }
    },
  };
}

/** The part of `SubtleCrypto` that is used here. `crypto.subtle` has this type. */
export interface SubtleLike<Key = unknown> {
  digest(algorithm: string, data: Uint8Array<ArrayBuffer>): Promise<ArrayBuffer>;
  importKey(
    format: "spki",
    data: Uint8Array<ArrayBuffer>,
    algorithm: { name: string; namedCurve: string },
    extractable: boolean,
    usages: "verify"[],
  ): Promise<Key>;
  verify(
    algorithm: { name: string; hash: string },
    key: Key,
    signature: Uint8Array<ArrayBuffer>,
    data: Uint8Array<ArrayBuffer>,
  ): Promise<boolean>;
}

/**
 * @param subtle - `crypto.subtle` in a page (secure contexts only), in a worker or in Node.
 * @example
 * const options = { crypto: webCrypto(crypto.subtle), serviceCertificate };
 * const facts = await verifyReceipt(bytes, options);
 */
export function webCrypto<Key>(subtle: SubtleLike<Key>): ReceiptCrypto {
  return {
    sha256: async (bytes) => new Uint8Array(await subtle.digest("SHA-256", bytes.slice())),
    verify: async ({ curve, spki }, hash, message, signature) => {
      let key: Key;
      try {
        key = await subtle.importKey("spki", spki.slice(), { name: "ECDSA", namedCurve: curve }, false, ["verify"]);
      } catch {
        return false; // the point is not on the curve
      }
      return subtle.verify({ name: "ECDSA", hash }, key, signature.slice(), message.slice());
    },
  };
}
