/**
 * Encrypts recovery secrets (docs/spec/ledger.md §11.2): AES-256-GCM without additional data,
 * stored as tag ‖ IV ‖ ciphertext.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { concatBytes } from "@sealane/wire";
import { IV_BYTES, TAG_BYTES } from "../limits.js";

const KEY_BYTES = 32;
const NO_BYTES = new Uint8Array(0);
/** Tag, IV and a 32-byte ciphertext. */
const WRAPPED_BYTES = TAG_BYTES + IV_BYTES + KEY_BYTES;

/**
 * Derives the key that encrypts the ledger secret.
 * @param secret - 40 bytes. CCF passes it as HKDF input and also as info.
 */
export function wrappingKey(suite: CryptoSuite, secret: Uint8Array): Uint8Array {
  const prk = suite.hkdfExtract("SHA-256", NO_BYTES, secret);
  return suite.hkdfExpand("SHA-256", prk, secret, KEY_BYTES);
}

/** @param iv - 12 bytes. All zeros are allowed if `key` encrypts nothing else. */
export function wrapSecret(suite: CryptoSuite, key: Uint8Array, iv: Uint8Array, secret: Uint8Array): Uint8Array {
  const { ciphertext, tag } = suite.aead(key).seal(iv, NO_BYTES, secret);
  return concatBytes(tag, iv, ciphertext);
}

/** @returns The secret, or `undefined` if another key encrypted it. */
export function unwrapSecret(suite: CryptoSuite, key: Uint8Array, wrapped: Uint8Array): Uint8Array | undefined {
  if (wrapped.length !== WRAPPED_BYTES) return undefined;
  const tag = wrapped.subarray(0, TAG_BYTES);
  const iv = wrapped.subarray(TAG_BYTES, TAG_BYTES + IV_BYTES);
  return suite.aead(key).open(iv, NO_BYTES, wrapped.subarray(TAG_BYTES + IV_BYTES), tag);
}
