import { p256, p384 } from "@noble/curves/nist.js";
import { concatBytes, fromHex } from "@sealane/wire";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { VerifyingKey } from "./receipt-crypto.js";
import { verifyDigest } from "./verify-digest.js";

const RAW = { prehash: false, lowS: false } as const;

describe.each([
  ["P-256", 32, "SHA-256", p256],
  ["P-384", 48, "SHA-384", p384],
] as const)("on %s", (curve, fieldBytes, hash, library) => {
  const { ORDER } = library.Point.Fn;
  const number = (value: bigint): Uint8Array => fromHex(value.toString(16).padStart(2 * fieldBytes, "0"));
  /** The verifier reads only the point at the end of a key. */
  const keyOf = (point: Uint8Array): VerifyingKey => ({ curve, fieldBytes, hash, spki: point });
  const secrets = fc.bigInt({ min: 1n, max: ORDER - 1n }).map(number);
  const digests = fc.uint8Array({ minLength: 32, maxLength: 32 });

  /** Both must give the same answer. */
  function verify(point: Uint8Array, digest: Uint8Array, signature: Uint8Array): boolean {
    const verified = verifyDigest(keyOf(point), digest, signature);
    expect(verified).toBe(library.verify(signature, digest, point, RAW));
    return verified;
  }

  test("accepts what a library signs, and nothing else", () => {
    fc.assert(
      fc.property(
        secrets,
        digests,
        fc.nat(2 * fieldBytes - 1),
        fc.integer({ min: 1, max: 255 }),
        (secret, digest, at, flip) => {
          const point = library.getPublicKey(secret, false);
          const signature = library.sign(digest, secret, RAW);
          expect(verify(point, digest, signature)).toBe(true);
          const wrong = signature.map((byte, index) => (index === at ? byte ^ flip : byte));
          expect(verify(point, digest, wrong)).toBe(false);
        },
      ),
      { numRuns: 10 },
    );
  });

  test("refuses numbers outside of their range, and points that are not on the curve", () => {
    const digest = new Uint8Array(32).fill(7);
    const point = library.getPublicKey(number(5n), false);
    const [r, s] = [library.sign(digest, number(5n), RAW).slice(0, fieldBytes), number(1n)];
    for (const signature of [
      concatBytes(number(0n), s),
      concatBytes(r, number(0n)),
      concatBytes(number(ORDER), s),
      concatBytes(r, number(ORDER)),
      concatBytes(r, s, s),
      r,
    ]) {
      expect(verifyDigest(keyOf(point), digest, signature)).toBe(false);
    }
    const elsewhere = point.slice();
    elsewhere[elsewhere.length - 1] = (elsewhere.at(-1) ?? 0) ^ 1;
    expect(verifyDigest(keyOf(elsewhere), digest, library.sign(digest, number(5n), RAW))).toBe(false);
  });

  test("two summands may be equal or opposite", () => {
    // With the key 1, the sum is (digest + r) / s times the generator.
    const point = library.getPublicKey(number(1n), false);
    const r = 12_345n;
    for (const digest of [r, ORDER - r].map(number)) {
      verify(point, digest, concatBytes(number(r), number(1n)));
    }
  });
});
