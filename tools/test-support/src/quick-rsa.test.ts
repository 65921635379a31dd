import { generateKeyPairSync, privateDecrypt, publicEncrypt } from "node:crypto";
import { expect, test } from "vitest";

test("the RSA keys of a run share primes, and each opens only its own secret", () => {
  const pairs = Array.from({ length: 12 }, () => generateKeyPairSync("rsa", { modulusLength: 2_048 }));
  const primes = pairs.map(({ privateKey }) => privateKey.export({ format: "jwk" })).flatMap(({ p, q }) => [p, q]);
  expect(new Set(primes).size).toBeLessThan(primes.length);
  for (const own of pairs) {
    expect(own.publicKey.asymmetricKeyDetails).toEqual({ modulusLength: 2_048, publicExponent: 65_537n });
    const wrapped = publicEncrypt(own.publicKey, Buffer.from("secret"));
    expect(String(privateDecrypt(own.privateKey, wrapped))).toBe("secret");
    for (const other of pairs) if (other !== own) expect(() => privateDecrypt(other.privateKey, wrapped)).toThrow();
  }
});
