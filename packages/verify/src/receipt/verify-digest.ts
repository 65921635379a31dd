/**
 * Verifies an ECDSA signature over a digest (FIPS 186-5 §6.4.2), which Web Crypto cannot do. Only
 * the receipt of a signature transaction needs this, because it does not contain the children of
 * the root.
 */
import { p256, p384 } from "@noble/curves/nist.js";
import type { VerifyingKey } from "./receipt-crypto.js";

/**
 * @param signature - r ‖ s. Both values of s are valid, as in every other check of ECDSA here.
 * @returns false also if the key is not on its curve.
 */
export function verifyDigest(key: VerifyingKey, digest: Uint8Array, signature: Uint8Array): boolean {
  const { curve, fieldBytes, spki } = key;
  if (signature.length !== 2 * fieldBytes) return false;
  const point = spki.subarray(-(1 + 2 * fieldBytes));
  return (curve === "P-384" ? p384 : p256).verify(signature, digest, point, { prehash: false, lowS: false });
}
