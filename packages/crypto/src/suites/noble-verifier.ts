/**
 * The part of the portable suite that verifies signatures. It has no private keys, ciphers or DER,
 * so a web page can load it to check receipts with `@sealane/ledger/receipt`.
 */
import { sha256, sha384 } from "@noble/hashes/sha2.js";
import { hasPointShape, publicKey, spkiPoint } from "../encoding/curves.js";
import { CryptoError } from "../errors.js";
import type { CryptoSuite, Curve, HashName, PublicKey } from "../suite.js";
import { nobleCurve } from "./noble-curves.js";

/** The part of a suite that verifies signatures. */
export type Verifier = Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">;

export const NOBLE_HASHES = { "SHA-256": sha256, "SHA-384": sha384 } as const;

/** Works like the suite, but refuses every wrong SPKI as `malformed`. */
export const nobleVerifier: Verifier = {
  sha256: (...parts) => nobleHash("SHA-256", parts),
  importPublicKey: (spki) => {
    const known = spkiPoint(spki);
    if (known === undefined) throw new CryptoError("malformed", "public key");
    return importPoint(known.curve, known.point);
  },
  verify: (key, message, signature, name) => {
    const { noble, fieldBytes, defaultHash } = nobleCurve(key.curve);
    if (signature.length !== 2 * fieldBytes) return false;
    const digest = nobleHash(name ?? defaultHash, [message]);
    return noble.verify(signature, digest, key.point, { prehash: false, lowS: false });
  },
};

export function nobleHash(name: HashName, parts: readonly Uint8Array[]): Uint8Array {
  const [only, second] = parts;
  if (only !== undefined && second === undefined) return NOBLE_HASHES[name](only);
  const state = NOBLE_HASHES[name].create();
  for (const part of parts) state.update(part);
  return state.digest();
}

/** @throws {CryptoError} "bad-point" */
export function importPoint(curve: Curve, point: Uint8Array): PublicKey {
  const facts = nobleCurve(curve);
  if (!hasPointShape(facts, point) || !facts.noble.utils.isValidPublicKey(point, false)) {
    throw new CryptoError("bad-point", "public key");
  }
  return publicKey(curve, point.slice());
}
