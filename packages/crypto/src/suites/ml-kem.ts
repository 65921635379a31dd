/**
 * ML-KEM-1024 (FIPS 203): a way to agree on a secret that no known quantum algorithm breaks. One
 * end makes a key pair. The other makes a secret and a ciphertext from the public key, and the
 * first end gets the same secret from that ciphertext.
 */
import { CryptoError } from "../errors.js";

/** The lengths of FIPS 203, table 3. */
export const ML_KEM_PUBLIC_KEY_BYTES = 1568;
export const ML_KEM_CIPHERTEXT_BYTES = 1568;
export const ML_KEM_SECRET_BYTES = 32;

/** A public key has 1,024 numbers of 12 bits below this modulus, and then a seed. */
const MODULUS = 3329;
const NUMBERS_BYTES = 1536;

export interface MlKem {
  /** Use each key pair once, because the time of the portable code may depend on its secret. */
  generateKeyPair(): MlKemKeyPair;
  /**
   * @returns A ciphertext of 1,568 bytes, and a secret of 32 bytes. Wipe the secret after use.
   * @throws {CryptoError} "malformed" for a key of another length, or with a number from 3,329 on.
   */
  encapsulate(publicKey: Uint8Array): { readonly ciphertext: Uint8Array; readonly secret: Uint8Array };
}

/** It holds its private key, and shows nothing of it. */
export interface MlKemKeyPair {
  /** 1,568 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * @returns The secret, 32 bytes. A changed ciphertext raises no error, and gives another secret.
   * @throws {RangeError} unless the ciphertext has 1,568 bytes.
   * @throws {TypeError} if the key was wiped.
   */
  decapsulate(ciphertext: Uint8Array): Uint8Array;
  /** Wipes the private key, as far as `CryptoSuite.wipe` can. */
  wipe(): void;
}

/**
 * Checks a peer's key (FIPS 203 §7.2). Any later failure is then a fault of this machine.
 * @throws {CryptoError} "malformed".
 */
export function checkMlKemKey(key: Uint8Array): void {
  if (key.length !== ML_KEM_PUBLIC_KEY_BYTES) throw new CryptoError("malformed", "ML-KEM key");
  for (let at = 0; at < NUMBERS_BYTES; at += 3) {
    const two = (key[at] ?? 0) | ((key[at + 1] ?? 0) << 8) | ((key[at + 2] ?? 0) << 16);
    if ((two & 0xfff) >= MODULUS || two >> 12 >= MODULUS) throw new CryptoError("malformed", "ML-KEM key");
  }
}

/**
 * Makes the key pair of one implementation, so that all of them refuse the same input.
 * @param privateKey - The key pair owns it from now on.
 */
export function mlKemKeyPair<Key>(
  publicKey: Uint8Array,
  privateKey: Key,
  decapsulate: (privateKey: Key, ciphertext: Uint8Array) => Uint8Array,
): MlKemKeyPair {
  let live: Key | undefined = privateKey;
  return {
    publicKey,
    decapsulate: (ciphertext) => {
      if (live === undefined) throw new TypeError("the ML-KEM key was wiped");
      if (ciphertext.length !== ML_KEM_CIPHERTEXT_BYTES) {
        throw new RangeError(`an ML-KEM ciphertext has ${ML_KEM_CIPHERTEXT_BYTES} bytes, not ${ciphertext.length}`);
      }
      return decapsulate(live, ciphertext);
    },
    wipe: () => {
      if (live instanceof Uint8Array) live.fill(0);
      live = undefined;
    },
  };
}
