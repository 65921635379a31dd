/**
 * The native suite, which uses OpenSSL through `node:crypto`. Use it in a Node process. OpenSSL
 * draws random bytes for each signature, so two signatures of one message differ. If a run must
 * repeat byte for byte, use the noble suite.
 */

import {
  createCipheriv,
  createDecipheriv,
  createECDH,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  diffieHellman,
  generateKeyPairSync,
  hash as hashOnce,
  type KeyObject,
  sign as nodeSign,
  verify as nodeVerify,
  randomFillSync,
  timingSafeEqual,
} from "node:crypto";
import { concat } from "../bytes.js";
import { curveFacts, encodeSpki, hasPointShape } from "../encoding/curves.js";
import { decodePkcs8, decodeSpki, encodePkcs8 } from "../encoding/key-encoding.js";
import { CryptoError } from "../errors.js";
import {
  AEAD_TAG_BYTES,
  type AeadKey,
  type CryptoSuite,
  type Curve,
  checkExpand,
  checkNonce,
  checkRandomLength,
  checkStream,
  HASH_BYTES,
  type HashName,
  type KeyPair,
  type OpeningStream,
  type PublicKey,
  type SealedBytes,
  type SealingStream,
} from "../suite.js";
import { nativeMlKem } from "./native-ml-kem.js";
import {
  checkAeadKey,
  checkOwnPoint,
  checkSameCurve,
  liveAeadKey,
  notASecretOf,
  PrivateKeys,
} from "./suite-secrets.js";

const OPENSSL_HASH: Readonly<Record<HashName, string>> = { "SHA-256": "sha256", "SHA-384": "sha384" };
const OPENSSL_CURVE: Readonly<Record<Curve, string>> = { "P-256": "prime256v1", "P-384": "secp384r1" };

const privateKeys = new PrivateKeys<KeyObject>("native");

/** The {@link CryptoSuite} for Node. */
export const nativeSuite: CryptoSuite = {
  name: "native",
  randomBytes: (length) => {
    checkRandomLength(length);
    return randomFillSync(new Uint8Array(length));
  },
  sha256: (...parts) => hash("sha256", parts),
  sha256Stream: () => {
    const state = createHash("sha256");
    return { update: (piece) => void state.update(piece), digest: () => plain(state.digest()) };
  },
  sha384: (...parts) => hash("sha384", parts),
  hmacSha256: (key, message) => hmac("sha256", key, [message]),
  hkdfExtract: (name, salt, inputKeyMaterial) => hmac(OPENSSL_HASH[name], salt, [inputKeyMaterial]),
  hkdfExpand,
  generateKeyPair: (curve) => {
    curveFacts(curve);
    return keyPairFrom(curve, generateKeyPairSync("ec", { namedCurve: curve }).privateKey);
  },
  importPrivateKey: (pkcs8) => {
    const { curve, scalar, point } = decodePkcs8(pkcs8);
    // OpenSSL trusts the public key inside a file. So it gets only the private value here, and we
    // compare the public key that it derives.
    const deriving = createECDH(OPENSSL_CURVE[curve]);
    deriving.setPrivateKey(scalar);
    const derived = plain(deriving.getPublicKey());
    checkOwnPoint(point, derived);
    // OpenSSL exports a key in the form in which it was read, so the public key must be inside.
    const key = privateObject(encodePkcs8(curve, scalar, derived));
    scalar.fill(0);
    return keyPairFrom(curve, key);
  },
  exportPrivateKey: (key) => plain(privateKeys.get(key).export({ format: "der", type: "pkcs8" })),
  importPublicKey: (spki) => {
    const { curve, point } = decodeSpki(spki);
    return importPoint(curve, point);
  },
  importPoint,
  sign: (key, message, name) => {
    const { defaultHash } = curveFacts(key.curve);
    const privateKey = privateKeys.get(key);
    return plain(nodeSign(OPENSSL_HASH[name ?? defaultHash], message, { key: privateKey, dsaEncoding: "ieee-p1363" }));
  },
  verify: (key, message, signature, name) => {
    const { fieldBytes, defaultHash } = curveFacts(key.curve);
    if (signature.length !== 2 * fieldBytes) return false;
    const options = { key: publicObjectOf(key), dsaEncoding: "ieee-p1363" } as const;
    return nodeVerify(OPENSSL_HASH[name ?? defaultHash], message, options, signature);
  },
  agree: (own, peer) => {
    checkSameCurve(own, peer);
    return plain(diffieHellman({ privateKey: privateKeys.get(own), publicKey: publicObjectOf(peer) }));
  },
  get mlKem() {
    return nativeMlKem();
  },
  aead: (key) => new NativeAeadKey(key),
  sealingStream,
  openingStream,
  wipe: (secret) => {
    if (secret instanceof Uint8Array) secret.fill(0);
    else if (secret instanceof NativeAeadKey) secret.wipe();
    // OpenSSL clears the memory when the KeyObject is garbage-collected.
    else if (privateKeys.has(secret)) privateKeys.wipe(secret);
    else throw notASecretOf("native");
  },
  equal: (a, b) => a.length === b.length && timingSafeEqual(a, b),
};

/** Up to this total length, joining the parts is faster than a hash object. */
const JOINED_BYTES_MAX = 1_024;

function hash(algorithm: string, parts: readonly Uint8Array[]): Uint8Array {
  const only = parts[0];
  if (only !== undefined && parts.length === 1) return bytesOf(hashOnce(algorithm, only, "binary"));
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  if (length <= JOINED_BYTES_MAX) return bytesOf(hashOnce(algorithm, concat(parts), "binary"));
  const state = createHash(algorithm);
  for (const part of parts) state.update(part);
  return plain(state.digest());
}

/**
 * Converts a digest that is text with one character for each byte. Node returns such text three
 * times as fast as a buffer. The length of each digest is a multiple of four.
 */
function bytesOf(digest: string): Uint8Array {
  const bytes = new Uint8Array(digest.length);
  for (let index = 0, end = digest.length; index < end; index += 4) {
    bytes[index] = digest.charCodeAt(index);
    bytes[index + 1] = digest.charCodeAt(index + 1);
    bytes[index + 2] = digest.charCodeAt(index + 2);
    bytes[index + 3] = digest.charCodeAt(index + 3);
  }
  return bytes;
}

function hmac(algorithm: string, key: Uint8Array, parts: readonly Uint8Array[]): Uint8Array {
  const state = createHmac(algorithm, key);
  for (const part of parts) state.update(part);
  return plain(state.digest());
}

/**
 * HKDF-Expand (RFC 5869 §2.3): T(n) = HMAC(PRK, T(n−1) ‖ info ‖ n). T(0) is empty, and n is one
 * byte.
 */
function hkdfExpand(name: HashName, pseudorandomKey: Uint8Array, info: Uint8Array, length: number): Uint8Array {
  checkExpand(HASH_BYTES[name], pseudorandomKey, length);
  const output = new Uint8Array(length);
  let block = new Uint8Array();
  for (let offset = 0, n = 1; offset < length; offset += block.length, n++) {
    const next = hmac(OPENSSL_HASH[name], pseudorandomKey, [block, info, Uint8Array.of(n)]);
    block.fill(0);
    block = new Uint8Array(next);
    next.fill(0);
    output.set(block.subarray(0, Math.min(block.length, length - offset)), offset);
  }
  block.fill(0);
  return output;
}

/** Reads a private key, then wipes `pkcs8`. */
function privateObject(pkcs8: Uint8Array): KeyObject {
  const key = createPrivateKey({ key: asBuffer(pkcs8), format: "der", type: "pkcs8" });
  pkcs8.fill(0);
  return key;
}

function keyPairFrom(curve: Curve, key: KeyObject): KeyPair {
  const publicObject = createPublicKey(key);
  // Exporting a JWK would be 100 times as fast, but has hung in Node.js: it locks the key while it
  // makes the strings. A garbage collection in that moment may wait for the same lock for ever.
  const spki = plain(publicObject.export({ format: "der", type: "spki" }));
  const point = spki.slice(spki.length - curveFacts(curve).pointBytes);
  return {
    privateKey: privateKeys.add(curve, key),
    publicKey: new NativePublicKey(curve, spki, point, publicObject),
  };
}

function importPoint(curve: Curve, point: Uint8Array): NativePublicKey {
  if (!hasPointShape(curveFacts(curve), point)) throw new CryptoError("bad-point", "public key");
  const spki = encodeSpki(curve, point);
  let object: KeyObject;
  try {
    // OpenSSL checks the curve equation while it decodes.
    object = createPublicKey({ key: asBuffer(spki), format: "der", type: "spki" });
  } catch {
    throw new CryptoError("bad-point", "public key");
  }
  return new NativePublicKey(curve, spki, point.slice(), object);
}

/** A public key of another suite is imported first, which checks it. */
function publicObjectOf(key: PublicKey): KeyObject {
  return (key instanceof NativePublicKey ? key : importPoint(key.curve, key.point)).object;
}

/** Returns a Buffer on the same memory, which `node:crypto` needs to read DER. */
function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/**
 * Returns a plain Uint8Array on the same memory. The methods of a Buffer differ, above all `slice`.
 */
function plain(buffer: Buffer): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
}

class NativePublicKey implements PublicKey {
  readonly type = "public";
  readonly curve: Curve;
  readonly spki: Uint8Array;
  readonly point: Uint8Array;
  readonly #object: KeyObject;

  constructor(curve: Curve, spki: Uint8Array, point: Uint8Array, object: KeyObject) {
    this.curve = curve;
    this.spki = spki;
    this.point = point;
    this.#object = object;
  }

  get object(): KeyObject {
    return this.#object;
  }
}

const CIPHER = "aes-256-gcm";
const CIPHER_OPTIONS = { authTagLength: AEAD_TAG_BYTES };
/** It can be shared, because nobody can write into it. */
const EMPTY = new Uint8Array(0);

class NativeAeadKey implements AeadKey {
  #key: KeyObject | undefined;

  constructor(key: Uint8Array) {
    checkAeadKey(key);
    this.#key = createSecretKey(key);
  }

  seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): SealedBytes {
    checkNonce(nonce);
    const cipher = createCipheriv(CIPHER, liveAeadKey(this.#key), nonce); // the tag has 16 bytes by default;
    if (aad.length > 0) cipher.setAAD(aad);
    // A header has no plaintext. Skipping this call makes sealing it a quarter faster.
    const ciphertext = plaintext.length === 0 ? EMPTY : plain(cipher.update(plaintext));
    cipher.final(); // GCM returns nothing here.
    return { ciphertext, tag: plain(cipher.getAuthTag()) };
  }

  open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined {
    checkNonce(nonce);
    const key = liveAeadKey(this.#key);
    if (tag.length !== AEAD_TAG_BYTES) return undefined;
    const decipher = createDecipheriv(CIPHER, key, nonce);
    if (aad.length > 0) decipher.setAAD(aad);
    decipher.setAuthTag(tag);
    const plaintext = ciphertext.length === 0 ? EMPTY : plain(decipher.update(ciphertext));
    try {
      decipher.final();
    } catch {
      plaintext.fill(0); // It is not authentic, so nobody may see it.
      return undefined;
    }
    return plaintext;
  }

  wipe(): void {
    this.#key = undefined;
  }
}

function sealingStream(key: Uint8Array, nonce: Uint8Array): SealingStream {
  checkStream(key, nonce);
  const cipher = createCipheriv(CIPHER, key, nonce, CIPHER_OPTIONS);
  return {
    // OpenSSL accepts the additional data in several calls.
    authenticate: (aad) => void (aad.length > 0 && cipher.setAAD(aad)),
    update: (plaintext) => (plaintext.length === 0 ? EMPTY : plain(cipher.update(plaintext))),
    finish: () => {
      cipher.final();
      return plain(cipher.getAuthTag());
    },
  };
}

function openingStream(key: Uint8Array, nonce: Uint8Array, tag: Uint8Array): OpeningStream {
  checkStream(key, nonce);
  const decipher = createDecipheriv(CIPHER, key, nonce, CIPHER_OPTIONS);
  return {
    authenticate: (aad) => void (aad.length > 0 && decipher.setAAD(aad)),
    update: (ciphertext) => (ciphertext.length === 0 ? EMPTY : plain(decipher.update(ciphertext))),
    finish: () => {
      if (tag.length !== AEAD_TAG_BYTES) return false;
      decipher.setAuthTag(tag);
      try {
        decipher.final();
        return true;
      } catch {
        return false;
      }
    },
  };
}
