/**
 * A suite that was written for 0.1.0 has no stream methods. These replacements keep the whole
 * message in memory, as that release did.
 */
import type { AeadKey, CryptoSuite } from "@sealane/crypto";
import { concatBytes } from "@sealane/wire";

type Streams = Pick<CryptoSuite, "sha256Stream" | "sealingStream" | "openingStream">;

const EMPTY = new Uint8Array(0);

export function streamsOf(suite: CryptoSuite): Streams {
  if (typeof suite.sealingStream === "function") return suite;
  const withKey = <T>(key: Uint8Array, use: (aead: AeadKey) => T): T => {
    const aead = suite.aead(key);
    const result = use(aead);
    suite.wipe(aead);
    return result;
  };
  /**
   * GCM encrypts by XOR with a key stream, and sealed zeros are that key stream. Their tag is
   * dropped, so the repeated nonce reveals nothing.
   */
  const buffered = <T>(
    key: Uint8Array,
    nonce: Uint8Array,
    end: (aead: AeadKey, aad: Uint8Array, text: Uint8Array) => T,
  ) => {
    const aad: Uint8Array[] = [];
    const text: Uint8Array[] = [];
    let keyStream: Uint8Array = EMPTY;
    let length = 0;
    return {
      authenticate: (piece: Uint8Array) => void aad.push(new Uint8Array(piece)),
      update(piece: Uint8Array): Uint8Array {
        const start = length;
        text.push(new Uint8Array(piece));
        length += piece.length;
        if (length > keyStream.length)
          keyStream = withKey(key, (aead) => aead.seal(nonce, EMPTY, new Uint8Array(2 * length))).ciphertext;
        return piece.map((byte, index) => byte ^ (keyStream[start + index] ?? 0));
      },
      finish: () => withKey(key, (aead) => end(aead, concatBytes(...aad), concatBytes(...text))),
    };
  };
  return {
    sha256Stream() {
      const pieces: Uint8Array[] = [];
      return { update: (piece) => void pieces.push(new Uint8Array(piece)), digest: () => suite.sha256(...pieces) };
    },
    sealingStream: (key, nonce) => buffered(key, nonce, (aead, aad, text) => aead.seal(nonce, aad, text).tag),
    openingStream: (key, nonce, tag) =>
      buffered(key, nonce, (aead, aad, text) => aead.open(nonce, aad, text, tag) !== undefined),
  };
}
