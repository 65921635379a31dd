/** The facts about both curves. Their object identifiers are in RFC 5480 §2.1.1.1. */

import { hexToBytes } from "@noble/hashes/utils.js";
import { concat, samePublicBytes } from "../bytes.js";
import type { Curve, HashName, PublicKey } from "../suite.js";

export interface CurveFacts {
  readonly curve: Curve;
  /** The length of a coordinate, of a private key, and of r and s. */
  readonly fieldBytes: number;
  /** The length of an uncompressed point, 0x04 ‖ X ‖ Y. */
  readonly pointBytes: number;
  readonly oid: string;
  /** A SubjectPublicKeyInfo (RFC 5480 §2) consists of these bytes and the point. */
  readonly spkiPrefix: Uint8Array;
  readonly defaultHash: HashName;
  /** The order n of the group, as long as a coordinate (SEC 2 §2.4.2 and §2.5.1). */
  readonly order: Uint8Array;
}

const FACTS: Readonly<Record<Curve, CurveFacts>> = {
  "P-384": {
    curve: "P-384",
    fieldBytes: 48,
    pointBytes: 97,
    oid: "1.3.132.0.34",
    spkiPrefix: hexToBytes("3076301006072a8648ce3d020106052b81040022036200"),
    defaultHash: "SHA-384",
    order: hexToBytes(
      "ffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973",
    ),
  },
  "P-256": {
    curve: "P-256",
    fieldBytes: 32,
    pointBytes: 65,
    oid: "1.2.840.10045.3.1.7",
    spkiPrefix: hexToBytes("3059301306072a8648ce3d020106082a8648ce3d030107034200"),
    defaultHash: "SHA-256",
    order: hexToBytes("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551"),
  },
};

export const CURVES: readonly CurveFacts[] = [FACTS["P-384"], FACTS["P-256"]];

/** @throws {RangeError} for any other curve. Only a caller without types can cause that. */
export function curveFacts(curve: Curve): CurveFacts {
  const facts = Object.hasOwn(FACTS, curve) ? FACTS[curve] : undefined;
  if (facts === undefined) throw new RangeError("the curve is P-384 or P-256");
  return facts;
}

/** The first byte of an uncompressed point. */
export const UNCOMPRESSED = 0x04;

/** True if the bytes look like an uncompressed point. It may still be off the curve. */
export function hasPointShape(facts: CurveFacts, point: Uint8Array): boolean {
  return point.length === facts.pointBytes && point[0] === UNCOMPRESSED;
}

/** @param point - Uncompressed, of the curve's length. */
export function encodeSpki(curve: Curve, point: Uint8Array): Uint8Array {
  return concat([curveFacts(curve).spkiPrefix, point]);
}

/**
 * Returns a copy of the point in a SubjectPublicKeyInfo, or `undefined` for any other bytes. The
 * point may be off the curve.
 */
export function spkiPoint(spki: Uint8Array): { readonly curve: Curve; readonly point: Uint8Array } | undefined {
  const facts = CURVES.find(
    ({ spkiPrefix, pointBytes }) =>
      spki.length === spkiPrefix.length + pointBytes &&
      samePublicBytes(spki.subarray(0, spkiPrefix.length), spkiPrefix),
  );
  return facts && { curve: facts.curve, point: spki.slice(facts.spkiPrefix.length) };
}

/** @param point - Uncompressed and on the curve. The key owns it from now on. */
export function publicKey(curve: Curve, point: Uint8Array): PublicKey {
  return { type: "public", curve, spki: encodeSpki(curve, point), point };
}
