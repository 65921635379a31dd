/**
 * The bytes of a record of version 1 (docs/spec/channel-v1.md §8):
 *
 *     header, in clear ‖ tag (16) ‖ IV (8) ‖ ciphertext or ledger entries
 *
 * The IV is a 0 byte and the counter as 56 bits, little-endian. AES-GCM uses these 8 bytes as they
 * are. The tag does not cover the frame type, and a record does not name its key.
 */

import { getU32, setU32 } from "@sealane/wire/codec";
import { copyFew, type RecordFormat } from "../records/record-format.js";

const TAG_BYTES = 16;
const IV_BYTES = 8;

export const RECORD_FORMAT_V1: RecordFormat = {
  trailerBytes: TAG_BYTES + IV_BYTES,
  nonceBytes: IV_BYTES,
  aadPrefixBytes: 0,
  // A counter at or below the last one is refused.
  windowRecords: 1,
  writeAadPrefix() {},
  writeNonce(nonce, _iv, counter) {
    writeIv(nonce, 0, counter);
  },
  writeTrailer(target, _keyId, counter, tag) {
    copyFew(target, 0, tag, 0, TAG_BYTES);
    writeIv(target, TAG_BYTES, counter);
  },
  readKeyId: () => 0,
  /**
   * Existing nodes ignore the first byte of the IV when they check for replays. Every sender writes
   * 0 there. If other values were valid, one counter would have several nonces. So they read as a
   * counter that is too high.
   */
  readCounter(payload, offset) {
    const iv = offset + TAG_BYTES;
    if (payload[iv] !== 0) return Number.POSITIVE_INFINITY;
    return (getU32(payload, iv) + 2 ** 32 * getU32(payload, iv + 4)) / 2 ** 8;
  },
  readTag(target, payload, offset) {
    copyFew(target, 0, payload, offset, TAG_BYTES);
  },
};

/** Counters go up to 2^25, so `counter << 8` would not fit into 32 bits. */
function writeIv(target: Uint8Array, offset: number, counter: number): void {
  target[offset] = 0;
  setU32(target, offset + 1, counter);
  target.fill(0, offset + 5, offset + IV_BYTES);
}
