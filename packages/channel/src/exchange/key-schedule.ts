/**
 * The keys of one session (docs/spec/channel.md §4):
 *
 *     Z    = X coordinate of the ECDH point, 48 bytes        K = secret of ML-KEM, 32 bytes
 *     TH   = SHA-384(init ‖ response ‖ final without its signature)
 *     PRK  = HKDF-Extract-SHA-384(salt = TH, ikm = Z ‖ K)
 *     for each direction d = id(from) ‖ id(to):
 *       key   = HKDF-Expand(PRK, "sealane/channel/3/key" ‖ d, 32)
 *       iv    = HKDF-Expand(PRK, "sealane/channel/3/iv"  ‖ d, 12)
 *       keyId = HKDF-Expand(PRK, "sealane/channel/3/id"  ‖ d, 4)
 *
 * TH covers both ids, nonces, shares and certificates, the ML-KEM key and its ciphertext. So two
 * ends with equal keys agree on all of them. Only that makes it safe to join Z and K.
 *
 * Version 2 has no K, its TH ends with the response, and its labels have a 2.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { concatBytes, type NodeId, nodeIdBytes, utf8 } from "@sealane/wire";
import type { DirectionSecrets } from "../records/record-cipher.js";

/**
 * Derives the secrets of both directions, named as `self` sees them.
 * @param sharedSecret - Z ‖ K, or Z in version 2. It is wiped here, and so is PRK.
 * @param transcript - All bytes that TH covers. Borrowed.
 */
export function deriveKeys(
  suite: CryptoSuite,
  sharedSecret: Uint8Array,
  transcript: Uint8Array,
  { self, peer, version }: { readonly self: NodeId; readonly peer: NodeId; readonly version: number },
): { readonly send: DirectionSecrets; readonly receive: DirectionSecrets } {
  const pseudorandomKey = suite.hkdfExtract("SHA-384", suite.sha384(transcript), sharedSecret);
  suite.wipe(sharedSecret);
  const direction = (from: NodeId, to: NodeId): DirectionSecrets => {
    const ids = concatBytes(nodeIdBytes(from), nodeIdBytes(to));
    const expand = (label: string, length: number): Uint8Array =>
      suite.hkdfExpand(
        "SHA-384",
        pseudorandomKey,
        concatBytes(utf8(`sealane/channel/${version}/${label}`), ids),
        length,
      );
    return { key: expand("key", 32), iv: expand("iv", 12), keyId: expand("id", 4) };
  };
  const keys = { send: direction(self, peer), receive: direction(peer, self) };
  suite.wipe(pseudorandomKey);
  return keys;
}
