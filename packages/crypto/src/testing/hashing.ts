/** Tests random bytes, hashes and key derivation. */

import { expect, test } from "vitest";
import type { CryptoSuite, HashName } from "../suite.js";
import { ascii, bytes, hex } from "./bytes.js";
import { expectPlain } from "./expect.js";
import { RFC_5869 } from "./vectors.js";

const HASHES: readonly HashName[] = ["SHA-256", "SHA-384"];

export function randomness(suite: CryptoSuite): void {
  test("returns the requested number of new bytes", () => {
    expect(suite.randomBytes(0)).toEqual(new Uint8Array());
    expect(suite.randomBytes(65_536).length).toBe(65_536);
    expect(suite.randomBytes(32)).not.toEqual(suite.randomBytes(32));
    expectPlain(suite.randomBytes(8));
  });

  test.each([-1, 1.5, Number.NaN, 65_537])("refuses to return %s bytes", (length) => {
    expect(() => suite.randomBytes(length)).toThrow(RangeError);
  });
}

export function hashing(suite: CryptoSuite, reference: CryptoSuite): void {
  test("FIPS 180-4: the digests of abc", () => {
    expect(hex(suite.sha256(ascii("abc")))).toBe("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    expect(hex(suite.sha384(ascii("abc")))).toBe(
      "cb00753f45a35e8bb5a03d699ac65007272c32ab0eded1631a8b605a43ff5bed8086072ba1e7cc2358baeca134c825a7",
    );
  });

  test("hashes parts like the joined bytes", () => {
    for (const name of ["sha256", "sha384"] as const) {
      const whole = suite[name](ascii("abc"));
      expect(suite[name](ascii("a"), ascii(""), ascii("bc"))).toEqual(whole);
      expect(suite[name]()).toEqual(suite[name](ascii("")));
      expectPlain(whole);
      expectPlain(suite[name](ascii("a"), ascii("b")));
    }
  });

  // A suite that was written for 0.1.0 has no streams.
  if ("sha256Stream" in suite) {
    test("a stream hashes pieces like the joined bytes", () => {
      const stream = suite.sha256Stream();
      for (const piece of ["a", "", "bc"]) stream.update(ascii(piece));
      const digest = stream.digest();
      expect(digest).toEqual(suite.sha256(ascii("abc")));
      expectPlain(digest);
    });
  }

  test("RFC 4231 §4.3: HMAC-SHA-256 with a short key", () => {
    const mac = suite.hmacSha256(ascii("Jefe"), ascii("what do ya want for nothing?"));
    expect(hex(mac)).toBe("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    expectPlain(mac);
  });

  test("RFC 4231 §4.7: HMAC with a key that is longer than a block", () => {
    const key = bytes("aa".repeat(131));
    const text = ascii("Test Using Larger Than Block-Size Key - Hash Key First");
    expect(hex(suite.hmacSha256(key, text))).toBe("60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54");
    // HKDF-Extract is HMAC with the salt as its key. RFC 5869 has no case with SHA-384.
    expect(hex(suite.hkdfExtract("SHA-384", key, text))).toBe(
      "4ece084485813e9088d2c63a041bc5b44f9ef1012a2b588f3cd11f05033ac4c60c2ef6ab4030fe8296248df163f44952",
    );
  });

  test.each(RFC_5869)("RFC 5869 $section: HKDF-SHA-256", ({ ikm, salt, info, prk, okm }) => {
    const extracted = suite.hkdfExtract("SHA-256", bytes(salt), bytes(ikm));
    expect(hex(extracted)).toBe(prk);
    expect(hex(suite.hkdfExpand("SHA-256", extracted, bytes(info), okm.length / 2))).toBe(okm);
    expectPlain(extracted);
  });

  test.each(HASHES)("HKDF with %s agrees with the reference around the length of a block", (hash) => {
    const hashBytes = hash === "SHA-256" ? 32 : 48;
    const prk = suite.hkdfExtract(hash, ascii("salt"), ascii("key"));
    expect(prk).toEqual(reference.hkdfExtract(hash, ascii("salt"), ascii("key")));
    for (const length of [0, 1, hashBytes - 1, hashBytes, hashBytes + 1, 3 * hashBytes, 255 * hashBytes]) {
      const okm = suite.hkdfExpand(hash, prk, ascii("info"), length);
      expect(okm.length).toBe(length);
      expect(okm).toEqual(reference.hkdfExpand(hash, prk, ascii("info"), length));
    }
    // The key was not changed.
    expect(prk).toEqual(reference.hkdfExtract(hash, ascii("salt"), ascii("key")));
  });

  test.each(HASHES)("HKDF-Expand with %s refuses lengths outside RFC 5869 §2.3", (hash) => {
    const hashBytes = hash === "SHA-256" ? 32 : 48;
    const prk = new Uint8Array(hashBytes);
    for (const length of [-1, 0.5, 255 * hashBytes + 1]) {
      expect(() => suite.hkdfExpand(hash, prk, ascii(""), length)).toThrow(RangeError);
    }
    expect(() => suite.hkdfExpand(hash, prk.subarray(1), ascii(""), 1)).toThrow(RangeError);
  });
}
