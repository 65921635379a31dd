import { createHash, generateKeyPairSync, sign } from "node:crypto";
import { p256, p384 } from "@noble/curves/nist.js";
import { concatBytes, fromHex } from "@sealane/wire";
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

  test("accepts what OpenSSL signs, with either value of s, and nothing else", () => {
    const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: curve });
    const key = keyOf(publicKey.export({ type: "spki", format: "der" }));
    const digest = createHash("sha256").update("root").digest();
    const signature = sign("sha256", Buffer.from("root"), { key: privateKey, dsaEncoding: "ieee-p1363" });
    const otherS = number(ORDER - BigInt(`0x${signature.subarray(fieldBytes).toString("hex")}`));
    expect(verifyDigest(key, digest, signature)).toBe(true);
    expect(verifyDigest(key, digest, concatBytes(signature.subarray(0, fieldBytes), otherS))).toBe(true);
    expect(verifyDigest(key, digest.toReversed(), signature)).toBe(false);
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
});
