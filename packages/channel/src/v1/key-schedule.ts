/**
 * The keys of a session of version 1 (docs/spec/channel-v1.md §4):
 *
 *     Z              = ECDH on P-384, X coordinate, 48 bytes
 *     key(from → to) = HKDF-SHA256(ikm = Z, salt, info = id(from) ‖ id(to) as hex text, 32 bytes)
 *
 * The salt comes from the init, and nobody signs it. If an attacker changes it, the two ends get
 * different keys, and the first records fail.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type NodeId, utf8 } from "@sealane/wire";
import type { DirectionSecrets } from "../records/record-cipher.js";

const KEY_BYTES = 32;
/** The nonce is the counter alone, so the iv is 0. */
const IV_BYTES = 8;
/** Records name no key, so the key id is 0. */
const KEY_ID_BYTES = 4;

/**
 * Derives the secrets of both directions, named as `self` sees them.
 * @param sharedSecret - Z. It is wiped here.
 * @param salt - The 32 bytes of the init. Borrowed.
 */
export function deriveKeysV1(
  suite: CryptoSuite,
  sharedSecret: Uint8Array,
  salt: Uint8Array,
  { self, peer }: { readonly self: NodeId; readonly peer: NodeId },
): { readonly send: DirectionSecrets; readonly receive: DirectionSecrets } {
  const pseudorandomKey = suite.hkdfExtract("SHA-256", salt, sharedSecret);
  suite.wipe(sharedSecret);
  const direction = (from: NodeId, to: NodeId): DirectionSecrets => ({
    key: suite.hkdfExpand("SHA-256", pseudorandomKey, utf8(from + to), KEY_BYTES),
    iv: new Uint8Array(IV_BYTES),
    keyId: new Uint8Array(KEY_ID_BYTES),
  });
  const keys = { send: direction(self, peer), receive: direction(peer, self) };
  suite.wipe(pseudorandomKey);
  return keys;
}
