/**
 * The cryptographic interface of Sealane. The packages above this one (channel, ledger, node) use
 * {@link CryptoSuite} and get a suite as an argument. The tests in `@sealane/crypto/testing` say
 * what a suite must do.
 *
 * Lengths are in bytes. A suite borrows its inputs for the call and never writes to them. Results
 * are freshly allocated and belong to the caller. A suite draws random bytes in `randomBytes` and
 * `generateKeyPair`. Some suites also do so in `sign`, and say so.
 */
import type { MlKem } from "./suites/ml-kem.js";

/** The curves secp384r1 (P-384, the default everywhere) and secp256r1 (P-256). */
export type Curve = "P-384" | "P-256";

export type HashName = "SHA-256" | "SHA-384";
export const HASH_BYTES: Readonly<Record<HashName, number>> = { "SHA-256": 32, "SHA-384": 48 };

/**
 * A point on its curve, checked when it was imported. It is plain data, and works in every suite.
 */
export interface PublicKey {
  readonly type: "public";
  readonly curve: Curve;
  /** SubjectPublicKeyInfo, DER: 120 bytes for P-384, 91 for P-256. Do not write into it. */
  readonly spki: Uint8Array;
  /**
   * Uncompressed SEC1 point, 0x04 ‖ X ‖ Y: 97 bytes for P-384, 65 for P-256. Do not write into it.
   */
  readonly point: Uint8Array;
}

/**
 * An opaque handle for a private key. It works only in the suite that made it, and holds nothing
 * that could be printed.
 */
export interface PrivateKey {
  readonly type: "private";
  readonly curve: Curve;
}

export interface KeyPair {
  readonly privateKey: PrivateKey;
  readonly publicKey: PublicKey;
}

export interface SealedBytes {
  /** As long as the plaintext. */
  readonly ciphertext: Uint8Array;
  /** 16 bytes. */
  readonly tag: Uint8Array;
}

/**
 * AES-256-GCM under one key (NIST SP 800-38D). The caller must never use a nonce twice under a key:
 * that reveals the XOR of both plaintexts, and lets others forge messages.
 */
export interface AeadKey {
  /**
   * @param nonce - 12 bytes. Lengths from 8 to 128 also work: the channel protocol of CCF uses 8.
   * @param aad - Authenticated, not encrypted. May be empty.
   * @throws {RangeError} for a nonce of another length.
   * @throws {TypeError} if the key was wiped.
   */
  seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): SealedBytes;
  /**
   * @param tag - 16 bytes. No other length verifies.
   * @returns The plaintext, or `undefined` if the key or any input differs from what was sealed.
   * @throws {RangeError} for a nonce of another length.
   * @throws {TypeError} if the key was wiped.
   */
  open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined;
}

/** Hashes bytes that come in pieces, with SHA-256. */
export interface HashStream {
  update(piece: Uint8Array): void;
  /**
   * Ends the stream.
   * @returns 32 bytes.
   */
  digest(): Uint8Array;
}

/**
 * Seals one message that does not fit into memory. Give it all additional data first, then the
 * plaintext. The result is that of `AeadKey.seal` for the joined pieces.
 */
export interface SealingStream {
  authenticate(aad: Uint8Array): void;
  /** @returns The ciphertext of the piece, of the same length. */
  update(plaintext: Uint8Array): Uint8Array;
  /**
   * Ends the stream.
   * @returns The tag, 16 bytes.
   */
  finish(): Uint8Array;
}

/**
 * Opens one message in pieces. Do not act on the plaintext before `finish` has returned true: until
 * then anyone may have made it.
 */
export interface OpeningStream {
  authenticate(aad: Uint8Array): void;
  /** @returns The plaintext of the piece, of the same length. */
  update(ciphertext: Uint8Array): Uint8Array;
  /**
   * Ends the stream.
   * @returns Whether the tag verifies. If not, drop everything that `update` returned.
   */
  finish(): boolean;
}

export interface CryptoSuite {
  /** Short name for test titles and reports. */
  readonly name: string;

  /**
   * @param length - From 0 to 65,536.
   * @throws {RangeError} for any other length.
   */
  randomBytes(length: number): Uint8Array;

  /** SHA-256 (FIPS 180-4) of the concatenation of `parts`; 32 bytes. */
  sha256(...parts: readonly Uint8Array[]): Uint8Array;
  /** Like `sha256`, for bytes that are not all in memory. */
  sha256Stream(): HashStream;
  /** SHA-384 (FIPS 180-4) of the concatenation of `parts`; 48 bytes. */
  sha384(...parts: readonly Uint8Array[]): Uint8Array;
  /** HMAC-SHA-256 (RFC 2104); 32 bytes. */
  hmacSha256(key: Uint8Array, message: Uint8Array): Uint8Array;
  /** HKDF-Extract (RFC 5869 §2.2); 32 or 48 bytes. An empty salt counts as zeros. */
  hkdfExtract(hash: HashName, salt: Uint8Array, inputKeyMaterial: Uint8Array): Uint8Array;
  /**
   * HKDF-Expand (RFC 5869 §2.3).
   * @param pseudorandomKey - At least as long as the hash (32 or 48 bytes).
   * @param length - 0 to 255 times the hash length.
   * @throws {RangeError} for any other length.
   */
  hkdfExpand(hash: HashName, pseudorandomKey: Uint8Array, info: Uint8Array, length: number): Uint8Array;

  generateKeyPair(curve: Curve): KeyPair;
  /**
   * Reads a PKCS#8 private key (RFC 5958 version 0, with RFC 5915 inside) in canonical DER. If it
   * holds a public key, that must match.
   * @throws {CryptoError} "malformed", "not-canonical", "unsupported-algorithm",
   * "unsupported-curve", "bad-scalar", "key-mismatch". The error holds no bytes of the key.
   */
  importPrivateKey(pkcs8: Uint8Array): KeyPair;
  /**
   * Returns PKCS#8 DER with the public key inside. Every suite returns the same bytes. They are a
   * secret: wipe them after use.
   * @throws {TypeError} if the key was wiped or belongs to another suite.
   */
  exportPrivateKey(key: PrivateKey): Uint8Array;
  /**
   * Reads a SubjectPublicKeyInfo (RFC 5480) of an uncompressed point on a named curve, canonical
   * DER.
   * @throws {CryptoError} "malformed", "not-canonical", "unsupported-algorithm",
   * "unsupported-curve", "bad-point".
   */
  importPublicKey(spki: Uint8Array): PublicKey;
  /**
   * Reads an uncompressed SEC1 point.
   * @throws {CryptoError} "bad-point" if it is compressed, off the curve, infinite or of another
   * length.
   */
  importPoint(curve: Curve, point: Uint8Array): PublicKey;

  /**
   * ECDSA (FIPS 186-5 §6.4).
   * @param hash - By default SHA-384 for P-384, and SHA-256 for P-256.
   * @returns r ‖ s: 96 bytes for P-384, 64 for P-256. `s` may be high or low.
   * @throws {TypeError} if the key was wiped or belongs to another suite.
   */
  sign(key: PrivateKey, message: Uint8Array, hash?: HashName): Uint8Array;
  /**
   * Verifies a signature (r ‖ s) of a message. It accepts high and low `s`. No signature makes it
   * throw.
   */
  verify(key: PublicKey, message: Uint8Array, signature: Uint8Array, hash?: HashName): boolean;
  /**
   * ECDH (NIST SP 800-56A §5.7.1.2).
   * @returns The X coordinate: 48 bytes for P-384, 32 for P-256. A secret: wipe it after use.
   * @throws {TypeError} if the curves differ, or the key was wiped or belongs to another suite.
   */
  agree(own: PrivateKey, peer: PublicKey): Uint8Array;
  /**
   * ML-KEM-1024, if the suite has its own. It draws random bytes. For any other suite, a channel
   * uses `@noble/post-quantum` with the suite's `randomBytes`.
   */
  readonly mlKem?: MlKem | undefined;

  /**
   * @param key - 32 bytes. Copied, so the caller may wipe it at once.
   * @throws {RangeError} for any other length.
   */
  aead(key: Uint8Array): AeadKey;
  /**
   * Starts one long message under AES-256-GCM, of at most 64 GiB − 32 bytes (NIST SP 800-38D
   * §5.2.1.1).
   * @param key - 32 bytes. Borrowed until the stream has ended.
   * @param nonce - 12 bytes.
   * @throws {RangeError} for any other length.
   */
  sealingStream(key: Uint8Array, nonce: Uint8Array): SealingStream;
  /**
   * Starts to open one long message.
   * @param tag - 16 bytes. No other length verifies.
   * @throws {RangeError} like `sealingStream`.
   */
  openingStream(key: Uint8Array, nonce: Uint8Array, tag: Uint8Array): OpeningStream;

  /**
   * Wipes a secret. Bytes become zeros, and a key refuses every later use. The JavaScript runtime
   * may have older copies elsewhere, so this makes a secret's life shorter but does not promise
   * that it is gone.
   */
  wipe(secret: Uint8Array | PrivateKey | AeadKey): void;
  /** Compares secrets. The time depends only on the lengths. */
  equal(a: Uint8Array, b: Uint8Array): boolean;
}

/** AES-256-GCM key length. */
export const AEAD_KEY_BYTES = 32;
/** AES-GCM tags always have their full length. */
export const AEAD_TAG_BYTES = 16;
/** The shortest nonce: the channel protocol of CCF uses 8 bytes. */
export const AEAD_NONCE_BYTES_MIN = 8;
/** The longest nonce that OpenSSL 3 accepts. */
export const AEAD_NONCE_BYTES_MAX = 128;
/** The most random bytes in one call, as for Web Crypto's `getRandomValues`. */
export const RANDOM_BYTES_MAX = 65_536;

/**
 * @throws {RangeError} for a nonce of a wrong length. All suites use this check and the ones below,
 * so they refuse the same input.
 */
export function checkNonce(nonce: Uint8Array): void {
  if (nonce.length < AEAD_NONCE_BYTES_MIN || nonce.length > AEAD_NONCE_BYTES_MAX) {
    throw new RangeError(`a nonce has ${AEAD_NONCE_BYTES_MIN} to ${AEAD_NONCE_BYTES_MAX} bytes, not ${nonce.length}`);
  }
}

/** The nonce of a message that is sealed or opened in pieces. */
const STREAM_NONCE_BYTES = 12;

/** @throws {RangeError} for a key or nonce of a wrong length. */
export function checkStream(key: Uint8Array, nonce: Uint8Array): void {
  if (key.length !== AEAD_KEY_BYTES) throw new RangeError(`an AES-256 key has ${AEAD_KEY_BYTES} bytes`);
  if (nonce.length !== STREAM_NONCE_BYTES) {
    throw new RangeError(`the nonce of a stream has ${STREAM_NONCE_BYTES} bytes, not ${nonce.length}`);
  }
}

/** @throws {RangeError} for a length that `randomBytes` does not allow. */
export function checkRandomLength(length: number): void {
  if (!Number.isInteger(length) || length < 0 || length > RANDOM_BYTES_MAX) {
    throw new RangeError(`randomBytes gives 0 to ${RANDOM_BYTES_MAX} bytes, not ${length}`);
  }
}

/**
 * @throws {RangeError} for lengths outside RFC 5869 §2.3. The key has at least the length of the
 * hash, and the output at most 255 times that.
 */
export function checkExpand(hashBytes: number, pseudorandomKey: Uint8Array, length: number): void {
  if (pseudorandomKey.length < hashBytes) {
    throw new RangeError(`a pseudorandom key has at least ${hashBytes} bytes, not ${pseudorandomKey.length}`);
  }
  if (!Number.isInteger(length) || length < 0 || length > 255 * hashBytes) {
    throw new RangeError(`HKDF-Expand gives 0 to ${255 * hashBytes} bytes, not ${length}`);
  }
}
