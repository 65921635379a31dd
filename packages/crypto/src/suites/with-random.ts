/**
 * Replaces the random bytes of a suite, for tests and for simulations that must repeat. Never use
 * it in production.
 */

import { mapHashToField } from "@noble/curves/abstract/modular.js";
import { encodePkcs8 } from "../encoding/key-encoding.js";
import { type CryptoSuite, checkRandomLength } from "../suite.js";
import { nobleCurve } from "./noble-curves.js";

/**
 * A key pair needs this many random bytes for each byte of its private value. With so many,
 * reducing modulo n leaves almost no bias (FIPS 186-5, Appendix A.2.1).
 */
const SEED_FACTOR = 1.5;

/**
 * Returns the suite with another source of random bytes. Equal bytes give equal key pairs. With the
 * noble suite they also give equal signatures.
 * @param randomBytes - Must return exactly `length` new bytes.
 */
export function withRandom(suite: CryptoSuite, randomBytes: (length: number) => Uint8Array): CryptoSuite {
  const draw = (length: number): Uint8Array => {
    checkRandomLength(length);
    const bytes = randomBytes(length);
    if (bytes.length !== length) throw new RangeError(`the random source gave ${bytes.length} bytes, not ${length}`);
    return bytes;
  };
  return {
    ...suite,
    name: `${suite.name} with given randomness`,
    randomBytes: draw,
    // A suite's own ML-KEM takes no random bytes from outside, and the portable one does.
    mlKem: undefined,
    generateKeyPair: (curve) => {
      const { noble, fieldBytes } = nobleCurve(curve);
      const scalar = mapHashToField(draw(fieldBytes * SEED_FACTOR), noble.Point.Fn.ORDER);
      const pkcs8 = encodePkcs8(curve, scalar);
      const keyPair = suite.importPrivateKey(pkcs8);
      pkcs8.fill(0);
      scalar.fill(0);
      return keyPair;
    },
  };
}
