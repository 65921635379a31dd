/**
 * The messages of the key exchange (docs/spec/channel.md §2) and the trailer of every record
 * (docs/spec/channel.md §5), in versions 2 and 3 of the channel protocol.
 *
 *     init      u64 16 | u64 2 | initiator id (32) | responder id (32) | nonce (32) | share (97) | u32 length ‖ certificate | signature
 *     response  u64 17 | u64 3 | handshake id (8) | nonce (32) | share (97) | ML-KEM key (1,568) | u32 length ‖ certificate | signature
 *     final     u64 18 | u64 3 | handshake id (8) | ML-KEM ciphertext (1,568) | signature
 *     confirm   u64 19 | u64 3 | handshake id (8) | record trailer
 *     trailer   key id (4) | u64 counter | tag (16)
 *
 * Both versions begin with the same init. In version 2 the other messages have `u64 2`, and no
 * field of ML-KEM.
 *
 * The signature fills the rest of the message: 96 bytes for P-384, 64 for P-256. It covers the
 * bytes before it. So encoding takes two steps: `encode…Unsigned` returns those bytes, and the
 * caller appends the signature.
 *
 * This codec checks kinds and lengths. The channel checks keys, certificates and signatures.
 */

import { WireError } from "../base/errors.js";
import type { NodeId } from "../base/ids.js";
import { NODE_ID_BYTES, nodeIdBytes, nodeIdFromBytes } from "../base/ids.js";
import { Reader, Writer } from "../codec.js";

const VERSION = 2;
const VERSION_HYBRID = 3;
const INIT = 16;
const RESPONSE = 17;
const FINAL = 18;
const CONFIRM = 19;

/** Response, final and confirm name their exchange with the first bytes of SHA-384(init). */
export const HANDSHAKE_ID_BYTES = 8;
export const HANDSHAKE_NONCE_BYTES = 32;
/** A P-384 point in uncompressed SEC1 form: 0x04 ‖ X ‖ Y. */
export const KEY_SHARE_BYTES = 97;
/** A public key of ML-KEM-1024 has this length, and so has a ciphertext (FIPS 203, table 3). */
const ML_KEM_BYTES = 1568;
/** A P-384 certificate with a few names has less than 1 KiB. */
export const CERTIFICATE_BYTES_MAX = 8 * 1024;
const SIGNATURE_BYTES_P384 = 96;
const SIGNATURE_BYTES_P256 = 64;

const KEY_ID_BYTES = 4;
const TAG_BYTES = 16;
/** Length of the trailer, which follows the header of a record. */
export const RECORD_TRAILER_BYTES = KEY_ID_BYTES + 8 + TAG_BYTES;

/** Length of the message without its certificate and signature. */
const INIT_FIXED_BYTES = 16 + 2 * NODE_ID_BYTES + HANDSHAKE_NONCE_BYTES + KEY_SHARE_BYTES + 4;
const RESPONSE_FIXED_BYTES = 16 + HANDSHAKE_ID_BYTES + HANDSHAKE_NONCE_BYTES + KEY_SHARE_BYTES + 4;

/** The signed fields of an init. The constants above give the lengths of the byte strings. */
export interface ChannelInitFields {
  readonly initiator: NodeId;
  readonly responder: NodeId;
  readonly nonce: Uint8Array;
  readonly share: Uint8Array;
  /** DER, at most `CERTIFICATE_BYTES_MAX`. */
  readonly certificate: Uint8Array;
}

export interface ChannelResponseFields {
  readonly handshakeId: Uint8Array;
  readonly nonce: Uint8Array;
  readonly share: Uint8Array;
  /** The responder's ML-KEM key. A response has it in version 3, and lacks it in version 2. */
  readonly kemKey?: Uint8Array | undefined;
  readonly certificate: Uint8Array;
}

interface Signed {
  /** All bytes before the signature, as they arrived. */
  readonly signed: Uint8Array;
  /** r ‖ s, 96 or 64 bytes. */
  readonly signature: Uint8Array;
}

export interface ChannelInit extends ChannelInitFields, Signed {
  readonly kind: "init";
}

export interface ChannelResponse extends ChannelResponseFields, Signed {
  readonly kind: "response";
}

export interface ChannelFinal extends Signed {
  readonly kind: "final";
  readonly handshakeId: Uint8Array;
  /** The ML-KEM ciphertext. A final has it in version 3, and lacks it in version 2. */
  readonly kemCiphertext?: Uint8Array | undefined;
}

/** A record under the new keys, with an empty plaintext. `header` is its additional data. */
export interface ChannelConfirm extends RecordTrailer {
  readonly kind: "confirm";
  readonly handshakeId: Uint8Array;
  readonly header: Uint8Array;
}

export type HandshakeMessage = ChannelInit | ChannelResponse | ChannelFinal | ChannelConfirm;

export interface RecordTrailer {
  /** 4 bytes that name the key. */
  readonly keyId: Uint8Array;
  /** Starts at 1 for each key. */
  readonly counter: number;
  /** 16 bytes, from AES-GCM. */
  readonly tag: Uint8Array;
}

/**
 * Returns an init without its signature.
 * @throws {RangeError} when a byte string has the wrong length. That is a bug in the caller. The
 * other encoders throw it too.
 */
export function encodeInitUnsigned({ initiator, responder, nonce, share, certificate }: ChannelInitFields): Uint8Array {
  checkExchangeFields(nonce, share, certificate);
  const writer = new Writer(INIT_FIXED_BYTES + certificate.length).u64(INIT).u64(VERSION);
  writer.bytes(nodeIdBytes(initiator)).bytes(nodeIdBytes(responder));
  return writer.bytes(nonce).bytes(share).blob32(certificate).done();
}

/** Returns a response without its signature. */
export function encodeResponseUnsigned(fields: ChannelResponseFields): Uint8Array {
  const { handshakeId, nonce, share, kemKey, certificate } = fields;
  checkLength("handshake id", handshakeId, HANDSHAKE_ID_BYTES);
  checkExchangeFields(nonce, share, certificate);
  const { version, kem } = versionWith("ML-KEM key", kemKey);
  const writer = new Writer(RESPONSE_FIXED_BYTES + kem.length + certificate.length).u64(RESPONSE).u64(version);
  return writer.bytes(handshakeId).bytes(nonce).bytes(share).bytes(kem).blob32(certificate).done();
}

/** Returns a final without its signature. With a ciphertext it has version 3. */
export function encodeFinalUnsigned(handshakeId: Uint8Array, kemCiphertext?: Uint8Array): Uint8Array {
  checkLength("handshake id", handshakeId, HANDSHAKE_ID_BYTES);
  const { version, kem } = versionWith("ML-KEM ciphertext", kemCiphertext);
  return new Writer(24 + kem.length).u64(FINAL).u64(version).bytes(handshakeId).bytes(kem).done();
}

/**
 * Returns a confirm without its record trailer. These bytes are the header that the record
 * authenticates.
 */
export function encodeConfirm(handshakeId: Uint8Array, version: 2 | 3 = VERSION): Uint8Array {
  checkLength("handshake id", handshakeId, HANDSHAKE_ID_BYTES);
  return new Writer(24).u64(CONFIRM).u64(version).bytes(handshakeId).done();
}

/** @throws {RangeError} when a length is wrong or the counter is not from 1 to 2^53 − 1. */
export function encodeRecordTrailer({ keyId, counter, tag }: RecordTrailer): Uint8Array {
  checkLength("key id", keyId, KEY_ID_BYTES);
  checkLength("tag", tag, TAG_BYTES);
  if (counter < 1) throw new RangeError("record counters start at 1");
  return new Writer(RECORD_TRAILER_BYTES).bytes(keyId).u64(counter).bytes(tag).done();
}

/**
 * Reads a trailer of exactly 28 bytes. Its byte strings share the memory of `bytes`.
 * @throws {WireError} `truncated`, `trailing`; `out-of-range` for a counter of 0 or above 2^53 − 1.
 */
export function decodeRecordTrailer(bytes: Uint8Array): RecordTrailer {
  const reader = new Reader(bytes);
  const trailer = readRecordTrailer(reader);
  reader.done();
  return trailer;
}

/**
 * Reads one message of the key exchange. Its byte strings share the memory of `payload`.
 * @throws {WireError} `unknown-kind` for an unknown kind or version; `truncated`; `trailing`;
 * `too-large` for a certificate above its limit; `malformed` for an empty certificate or a
 * signature of a wrong length; `out-of-range` for a counter of 0 or an integer above 2^53 − 1.
 */
export function decodeHandshake(payload: Uint8Array): HandshakeMessage {
  const reader = new Reader(payload);
  const kind = reader.u64("key exchange kind");
  if (kind < INIT || kind > CONFIRM) throw new WireError("unknown-kind", `unknown key exchange kind ${kind}`);
  const version = reader.u64("version");
  const isHybrid = version === VERSION_HYBRID && kind !== INIT;
  if (version !== VERSION && !isHybrid) {
    throw new WireError("unknown-kind", `this message of the key exchange has no version ${version}`);
  }
  if (kind === INIT) {
    const initiator = nodeIdFromBytes(reader.bytes(NODE_ID_BYTES, "initiator id"));
    const responder = nodeIdFromBytes(reader.bytes(NODE_ID_BYTES, "responder id"));
    return {
      kind: "init",
      initiator,
      responder,
      ...readExchangeFields(reader, false),
      ...readSignature(reader, payload),
    };
  }
  const handshakeId = reader.bytes(HANDSHAKE_ID_BYTES, "handshake id");
  if (kind === RESPONSE)
    return {
      kind: "response",
      handshakeId,
      ...readExchangeFields(reader, isHybrid),
      ...readSignature(reader, payload),
    };
  if (kind === FINAL) {
    const kem = isHybrid && { kemCiphertext: reader.bytes(ML_KEM_BYTES, "ML-KEM ciphertext") };
    return { kind: "final", handshakeId, ...kem, ...readSignature(reader, payload) };
  }
  const header = payload.subarray(0, reader.offset);
  const trailer = readRecordTrailer(reader);
  reader.done();
  return { kind: "confirm", handshakeId, header, ...trailer };
}

function readExchangeFields(reader: Reader, hasKemKey: boolean): Omit<ChannelResponseFields, "handshakeId"> {
  const nonce = reader.bytes(HANDSHAKE_NONCE_BYTES, "nonce");
  const share = reader.bytes(KEY_SHARE_BYTES, "key share");
  const kem = hasKemKey && { kemKey: reader.bytes(ML_KEM_BYTES, "ML-KEM key") };
  const certificate = reader.blob32(CERTIFICATE_BYTES_MAX, "certificate");
  if (certificate.length === 0) throw new WireError("malformed", "the certificate is empty");
  return { nonce, share, ...kem, certificate };
}

/** The signature has no length field: it is the rest of the message. */
function readSignature(reader: Reader, payload: Uint8Array): Signed {
  const signed = payload.subarray(0, reader.offset);
  if (reader.remaining < SIGNATURE_BYTES_P256) throw new WireError("truncated", "the signature is incomplete");
  if (reader.remaining > SIGNATURE_BYTES_P384) throw new WireError("trailing", "bytes follow the signature");
  const signature = reader.rest();
  if (signature.length !== SIGNATURE_BYTES_P384 && signature.length !== SIGNATURE_BYTES_P256) {
    throw new WireError("malformed", `a signature has 96 or 64 bytes, not ${signature.length}`);
  }
  return { signed, signature };
}

function readRecordTrailer(reader: Reader): RecordTrailer {
  const keyId = reader.bytes(KEY_ID_BYTES, "key id");
  const counter = reader.u64("counter");
  const tag = reader.bytes(TAG_BYTES, "tag");
  if (counter === 0) throw new WireError("out-of-range", "record counters start at 1");
  return { keyId, counter, tag };
}

/** The field of ML-KEM decides the version of a message. */
function versionWith(field: string, kem: Uint8Array | undefined): { version: number; kem: Uint8Array } {
  if (kem === undefined) return { version: VERSION, kem: new Uint8Array(0) };
  checkLength(field, kem, ML_KEM_BYTES);
  return { version: VERSION_HYBRID, kem };
}

function checkExchangeFields(nonce: Uint8Array, share: Uint8Array, certificate: Uint8Array): void {
  checkLength("nonce", nonce, HANDSHAKE_NONCE_BYTES);
  checkLength("key share", share, KEY_SHARE_BYTES);
  if (certificate.length === 0 || certificate.length > CERTIFICATE_BYTES_MAX) {
    throw new RangeError(`a certificate must have 1 to ${CERTIFICATE_BYTES_MAX} bytes, got ${certificate.length}`);
  }
}

function checkLength(field: string, bytes: Uint8Array, length: number): void {
  if (bytes.length !== length) throw new RangeError(`the ${field} must have ${length} bytes, got ${bytes.length}`);
}
