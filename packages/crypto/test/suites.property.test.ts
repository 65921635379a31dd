/** The suites share no code, so each one judges the other: on good input, and on damaged input. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { encodePkcs8 } from "../src/encoding/key-encoding.js";
import { type CryptoSuite, nobleSuite } from "../src/index.js";
import { nativeSuite } from "../src/native.js";

const anyBytes = fc.uint8Array({ maxLength: 300, size: "max" });
const exactly = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const hash = fc.constantFrom("SHA-256", "SHA-384");
/** Leaves bytes as they are, or changes, removes or adds one. */
const damage = fc
  .tuple(fc.constantFrom(0, 0, 1, 2, 3), fc.nat(), fc.integer({ min: 1, max: 255 }))
  .map(([kind, place, byte]) => (bytes: Uint8Array) => {
    const at = place % Math.max(1, bytes.length);
    const middle = [
      [...bytes.subarray(at, at + 1)],
      [(bytes[at] ?? 0) ^ byte],
      [],
      [byte, ...bytes.subarray(at, at + 1)],
    ];
    return Uint8Array.of(...bytes.subarray(0, at), ...middle[kind], ...bytes.subarray(at + 1));
  });

/** Both suites return the same, or both refuse with the same class and code. */
function expectSame(use: (suite: CryptoSuite) => unknown): unknown {
  const [noble, native] = [nobleSuite, nativeSuite].map((suite) => {
    try {
      return use(suite);
    } catch (error) {
      if (error.name !== "CryptoError" && error.name !== "RangeError") throw error;
      return `${error.name} ${error.code}`;
    }
  });
  expect(noble).toEqual(native);
  return noble;
}

test("hashes and HMAC agree", async () => {
  await fc.assert(
    fc.property(fc.array(anyBytes, { maxLength: 4 }), anyBytes, anyBytes, (parts, key, message) => {
      expectSame((suite) => [suite.sha256(...parts), suite.sha384(...parts), suite.hmacSha256(key, message)]);
      expectSame((suite) => {
        const stream = suite.sha256Stream();
        for (const part of parts) stream.update(part);
        return stream.digest();
      });
    }),
  );
});

test("HKDF agrees", async () => {
  await fc.assert(
    fc.property(hash, anyBytes, anyBytes, anyBytes, fc.nat(500), (name, salt, material, info, length) => {
      expectSame((suite) => suite.hkdfExpand(name, suite.hkdfExtract(name, salt, material), info, length));
    }),
  );
});

test("AES-GCM agrees, and opens only what was sealed", async () => {
  const nonces = fc.oneof(exactly(12), fc.uint8Array({ minLength: 8, maxLength: 128, size: "max" }));
  await fc.assert(
    fc.property(exactly(32), nonces, anyBytes, anyBytes, damage, (key, nonce, aad, plaintext, spoil) => {
      const { ciphertext, tag } = expectSame((suite) => suite.aead(key).seal(nonce, aad, plaintext));
      const sealed = Uint8Array.of(...ciphertext, ...tag);
      const got = spoil(sealed);
      const opened = expectSame((suite) => suite.aead(key).open(nonce, aad, got.subarray(0, -16), got.subarray(-16)));
      expect(opened).toEqual(String(got) === String(sealed) ? plaintext : undefined);
    }),
  );
});

describe.each([
  ["P-256", 32],
  ["P-384", 48],
] as const)("%s", (curve, fieldBytes) => {
  const few = { numRuns: 15 }; // an operation on a curve takes milliseconds
  /** Also keys with leading zeros, and those just below the order. */
  const privateKeys = fc
    .tuple(exactly(fieldBytes), fc.nat(fieldBytes - 1), fc.constantFrom(0, 0xff))
    .map(([scalar, end, fill]) => {
      const bytes = scalar.slice().fill(fill, 0, fill === 0 ? end : Math.min(end, 3));
      bytes[3] &= 0xfe;
      bytes[fieldBytes - 1] |= 1;
      return encodePkcs8(curve, bytes);
    });

  test("ECDSA agrees, and verifies only what was signed", async () => {
    const signers = fc.constantFrom(nobleSuite, nativeSuite);
    const property = fc.property(
      privateKeys,
      signers,
      hash,
      anyBytes,
      damage,
      (pkcs8, signer, name, message, spoil) => {
        const { privateKey, publicKey } = signer.importPrivateKey(pkcs8);
        const signature = signer.sign(privateKey, message, name);
        const got = spoil(signature);
        const verdict = expectSame((suite) => suite.verify(suite.importPublicKey(publicKey.spki), message, got, name));
        expect(verdict).toBe(String(got) === String(signature));
      },
    );
    await fc.assert(property, few);
  });

  test("ECDH agrees, and both refuse the same public keys", async () => {
    const property = fc.property(privateKeys, privateKeys, damage, (own, other, spoil) => {
      const { spki, point } = nativeSuite.importPrivateKey(other).publicKey;
      expectSame((suite) =>
        suite.agree(suite.importPrivateKey(own).privateKey, suite.importPoint(curve, spoil(point))),
      );
      expectSame((suite) => suite.importPublicKey(spoil(spki)).point);
    });
    await fc.assert(property, few);
  });
});
