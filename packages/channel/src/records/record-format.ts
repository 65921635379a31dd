/**
 * The bytes of a protected record (docs/spec/channel.md §5):
 *
 *     header, in clear ‖ keyId (4) ‖ counter (u64 LE) ‖ tag (16) ‖ ciphertext or ledger entries
 *
 * Only this file knows the offsets. Other files read and write records through `RecordFormat`.
 *
 * This code runs for every message on every connection. So it writes the trailer by hand, and
 * avoids a `DataView` and a `subarray` for each record. A test compares it with
 * `encodeRecordTrailer` of `@sealane/wire`.
 */
import { RECORD_TRAILER_BYTES } from "@sealane/wire/channel";
import { getU32, setU32 } from "@sealane/wire/codec";
import type { FrameType } from "@sealane/wire/messages";

/** The layout and the nonce of a record. It has no state. */
export interface RecordFormat {
  /** Bytes between a record's header and what follows. */
  readonly trailerBytes: number;
  /** Bytes of the AES-GCM nonce, and of the iv that each key comes with. */
  readonly nonceBytes: number;
  /** Bytes of additional data in front of the header. */
  readonly aadPrefixBytes: number;
  /** How many counters the replay window covers, the newest included. */
  readonly windowRecords: number;
  writeAadPrefix(aad: Uint8Array, frameType: FrameType): void;
  writeNonce(nonce: Uint8Array, iv: Uint8Array, counter: number): void;
  writeTrailer(target: Uint8Array, keyId: Uint8Array, counter: number, tag: Uint8Array): void;
  /** Reads the key id of a trailer as a number. The caller has checked that all bytes are there. */
  readKeyId(payload: Uint8Array, offset: number): number;
  /** Reads the counter of a trailer. The number is inexact above 2^53, far above every limit. */
  readCounter(payload: Uint8Array, offset: number): number;
  /** Copies the tag of a trailer into `target`, 16 bytes. */
  readTag(target: Uint8Array, payload: Uint8Array, offset: number): void;
}

const COUNTER_OFFSET = 4;
const TAG_OFFSET = COUNTER_OFFSET + 8;
const TAG_BYTES = 16;
const NONCE_BYTES = 12;
const TWO_POW_32 = 2 ** 32;

/**
 * When two nodes change to another connection, up to 4 MiB may still be under way on the old one.
 * That is 2^15 of the smallest frames, 128 bytes each. The window takes 4 KiB of memory for a key.
 */
export const WINDOW_RECORDS = 2 ** 15;

export const RECORD_FORMAT: RecordFormat = {
  trailerBytes: RECORD_TRAILER_BYTES,
  nonceBytes: NONCE_BYTES,
  aadPrefixBytes: 1,
  windowRecords: WINDOW_RECORDS,
  /**
   * The tag covers the frame type, so an attacker cannot pass off one type of record as another.
   */
  writeAadPrefix(aad, frameType) {
    aad[0] = frameType;
  },
  /**
   * RFC 8446 §5.3: iv XOR (0⁴ ‖ counter as big-endian u64). Counters are below 2^25
   * (`RECORDS_MAX`).
   */
  writeNonce(nonce, iv, counter) {
    copyFew(nonce, 0, iv, 0, NONCE_BYTES);
    nonce[8] = (nonce[8] ?? 0) ^ (counter >>> 24);
    nonce[9] = (nonce[9] ?? 0) ^ ((counter >>> 16) & 0xff);
    nonce[10] = (nonce[10] ?? 0) ^ ((counter >>> 8) & 0xff);
    nonce[11] = (nonce[11] ?? 0) ^ (counter & 0xff);
  },
  writeTrailer(target, keyId, counter, tag) {
    copyFew(target, 0, keyId, 0, COUNTER_OFFSET);
    setU32(target, COUNTER_OFFSET, counter);
    setU32(target, COUNTER_OFFSET + 4, 0);
    copyFew(target, TAG_OFFSET, tag, 0, TAG_BYTES);
  },
  readKeyId: getU32,
  readCounter(payload, offset) {
    return getU32(payload, offset + COUNTER_OFFSET) + TWO_POW_32 * getU32(payload, offset + COUNTER_OFFSET + 4);
  },
  readTag(target, payload, offset) {
    copyFew(target, 0, payload, offset + TAG_OFFSET, TAG_BYTES);
  },
};

/** Copies a few bytes. Below about 30 bytes a loop is faster than `set`. */
export function copyFew(target: Uint8Array, at: number, source: Uint8Array, from: number, count: number): void {
  for (let n = 0; n < count; n++) target[at + n] = source[from + n] ?? 0;
}
