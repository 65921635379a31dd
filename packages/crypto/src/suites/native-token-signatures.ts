/** {@link TokenSignatures} with `node:crypto`. */
import { constants, createPublicKey, verify } from "node:crypto";
import type { PublicJwk, TokenSignatures } from "./token-signatures.js";

const MODULUS_BITS_MIN = 2_048;

interface Algorithm {
  readonly kty: PublicJwk["kty"];
  readonly crv?: string;
  /** Undefined for Ed25519, which has its own. */
  readonly hash?: string;
  readonly padding?: number;
}

/**
 * RFC 7518 §3.1, RFC 8037 §3.1 and RFC 9864 §2.2. A key of one kind never checks a signature of
 * another.
 */
const ALGORITHMS: ReadonlyMap<string, Algorithm> = new Map([
  ["RS256", { kty: "RSA", hash: "sha256", padding: constants.RSA_PKCS1_PADDING }],
  ["RS384", { kty: "RSA", hash: "sha384", padding: constants.RSA_PKCS1_PADDING }],
  ["RS512", { kty: "RSA", hash: "sha512", padding: constants.RSA_PKCS1_PADDING }],
  ["PS256", { kty: "RSA", hash: "sha256", padding: constants.RSA_PKCS1_PSS_PADDING }],
  ["PS384", { kty: "RSA", hash: "sha384", padding: constants.RSA_PKCS1_PSS_PADDING }],
  ["PS512", { kty: "RSA", hash: "sha512", padding: constants.RSA_PKCS1_PSS_PADDING }],
  ["ES256", { kty: "EC", crv: "P-256", hash: "sha256" }],
  ["ES384", { kty: "EC", crv: "P-384", hash: "sha384" }],
  ["ES512", { kty: "EC", crv: "P-521", hash: "sha512" }],
  ["EdDSA", { kty: "OKP", crv: "Ed25519" }],
  ["Ed25519", { kty: "OKP", crv: "Ed25519" }],
]);

export const nativeTokenSignatures: TokenSignatures = {
  verify(name, jwk, message, signature) {
    const algorithm = ALGORITHMS.get(name);
    if (algorithm === undefined || algorithm.kty !== jwk.kty || algorithm.crv !== jwk.crv) return false;
    if (jwk.alg !== undefined && jwk.alg !== name) return false;
    const { hash, padding } = algorithm;
    try {
      const key = createPublicKey({ key: { ...jwk }, format: "jwk" });
      if (jwk.kty === "RSA" && (key.asymmetricKeyDetails?.modulusLength ?? 0) < MODULUS_BITS_MIN) return false;
      const options = padding === undefined ? {} : { padding, saltLength: constants.RSA_PSS_SALTLEN_DIGEST };
      return verify(hash, message, { key, dsaEncoding: "ieee-p1363", ...options }, signature);
    } catch {
      return false; // The key is invalid.
    }
  },
};
