/**
 * Entry point `@sealane/crypto/ml-kem/internal`: ML-KEM-1024 of `@noble/post-quantum`, for a suite
 * that has none of its own. No other entry point loads that library, because it is slow to load.
 */
import { ml_kem1024 } from "@noble/post-quantum/ml-kem.js";
import type { CryptoSuite } from "./suite.js";
import { checkMlKemKey, type MlKem, mlKemKeyPair } from "./suites/ml-kem.js";

/** The random bytes of a key pair, and of one encapsulation (FIPS 203 §7.1 and §7.2). */
const SEED_BYTES = 64;
const MESSAGE_BYTES = 32;

/** Returns the suite's own ML-KEM, or else the library's with the suite's random bytes. */
export function mlKemOf(suite: CryptoSuite): MlKem {
  return (
    suite.mlKem ?? {
      generateKeyPair: () => {
        const seed = suite.randomBytes(SEED_BYTES);
        const { publicKey, secretKey } = ml_kem1024.keygen(seed);
        seed.fill(0);
        return mlKemKeyPair(publicKey, secretKey, (key, ciphertext) => ml_kem1024.decapsulate(ciphertext, key));
      },
      encapsulate: (publicKey) => {
        checkMlKemKey(publicKey);
        const message = suite.randomBytes(MESSAGE_BYTES);
        try {
          const { cipherText, sharedSecret } = ml_kem1024.encapsulate(publicKey, message);
          return { ciphertext: cipherText, secret: sharedSecret };
        } finally {
          message.fill(0);
        }
      },
    }
  );
}
