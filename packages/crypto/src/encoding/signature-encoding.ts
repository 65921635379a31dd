/**
 * Converts ECDSA signatures between raw r ‖ s (IEEE P1363) and the DER ECDSA-Sig-Value of RFC 3279
 * §2.2.3.
 */

import { CryptoError } from "../errors.js";
import type { Curve } from "../suite.js";
import { CURVES, curveFacts } from "./curves.js";

/**
 * Converts a raw signature to DER.
 * @param raw - r ‖ s, 96 bytes (P-384) or 64 (P-256).
 * @throws {CryptoError} "bad-signature" for another length, or if r or s is not from 1 to n − 1.
 */
export function signatureToDer(raw: Uint8Array): Uint8Array {
  const facts = CURVES.find(({ fieldBytes }) => raw.length === 2 * fieldBytes);
  if (facts === undefined) throw new CryptoError("bad-signature", "signature");
  try {
    return facts.noble.Signature.fromBytes(raw, "compact").toBytes("der");
  } catch {
    throw new CryptoError("bad-signature", "signature");
  }
}

/**
 * Converts a DER signature to raw bytes.
 * @returns r ‖ s, 96 bytes (P-384) or 64 (P-256).
 * @throws {CryptoError} "bad-signature" if the DER is not minimal, or r or s is not from 1 to n −
 * 1.
 */
export function signatureFromDer(der: Uint8Array, curve: Curve): Uint8Array {
  const { noble } = curveFacts(curve);
  try {
    // This library accepts only minimal DER.
    return noble.Signature.fromBytes(der, "der").toBytes("compact");
  } catch {
    throw new CryptoError("bad-signature", "signature");
  }
}
