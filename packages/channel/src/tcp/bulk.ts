/**
 * Binds bytes that travel in clear to an encrypted record (docs/spec/connection.md §3).
 *
 * The proof is a new random key, and the tag that AES-256-GCM gives for the bulk as additional data
 * (GMAC, NIST SP 800-38D). The proof travels inside the record, so an attacker neither sees nor
 * changes it, and would have to guess a tag under an unknown key. A hash would cost several times
 * as much.
 */
import { createCipheriv, randomBytes, timingSafeEqual } from "node:crypto";
import { concatBytes } from "@sealane/wire";

const KEY_BYTES = 32;
const TAG_BYTES = 16;
export const BULK_PROOF_BYTES = KEY_BYTES + TAG_BYTES;
/** Each key is used for one bulk, so the nonce can be fixed. */
const NONCE = new Uint8Array(12);

export function proveBulk(bulk: Uint8Array): Uint8Array {
  const key = randomBytes(KEY_BYTES);
  return concatBytes(key, tagOf(key, bulk));
}

export function verifyBulk(proof: Uint8Array, bulk: Uint8Array): boolean {
  return timingSafeEqual(tagOf(proof.subarray(0, KEY_BYTES), bulk), proof.subarray(KEY_BYTES));
}

function tagOf(key: Uint8Array, bulk: Uint8Array): Uint8Array {
  const cipher = createCipheriv("aes-256-gcm", key, NONCE, { authTagLength: TAG_BYTES });
  cipher.setAAD(bulk);
  cipher.final();
  return cipher.getAuthTag();
}
