/**
 * A suite that protects nothing and is very fast, so a simulation can spend its time on protocols.
 * It behaves like a real one: lengths are right, sealed bytes open, and signatures verify. It
 * refuses changed bytes. The same random bytes always give the same results. Anyone can forge
 * everything, so never use it outside a simulation.
 */
import { concat, samePublicBytes as equal } from "../bytes.js";
import { curveFacts, hasPointShape, publicKey, UNCOMPRESSED } from "../encoding/curves.js";
import { decodePkcs8, decodeSpki, encodePkcs8 } from "../encoding/key-encoding.js";
import { pemDecode, pemEncode } from "../encoding/pem.js";
import { CryptoError } from "../errors.js";
import {
  AEAD_TAG_BYTES,
  type AeadKey,
  type CryptoSuite,
  type Curve,
  checkNonce,
  checkRandomLength,
  checkStream,
  HASH_BYTES,
  type KeyPair,
  type PrivateKey,
  type SealingStream,
} from "../suite.js";
import { checkSecretLength, type KeyWrapping } from "./key-wrapping.js";
import { ML_KEM_PUBLIC_KEY_BYTES, ML_KEM_SECRET_BYTES, type MlKem, mlKemKeyPair } from "./ml-kem.js";
import { checkAeadKey, checkSameCurve } from "./suite-secrets.js";

interface SimulatedPrivateKey extends PrivateKey {
  readonly scalar: Uint8Array;
  readonly point: Uint8Array;
}

const SIGNING = label("sign");
const AGREEING = label("agree");
const SEALING = label("seal");
const POINT = label("point");
const WRAPPING = label("wrap");
const ENCAPSULATING = label("encapsulate");

/** @param randomBytes - Must return exactly `length` bytes. The same bytes make the same run. */
export function simulatedSuite(randomBytes: (length: number) => Uint8Array): CryptoSuite {
  return {
    name: "simulated",
    randomBytes: (length) => {
      checkRandomLength(length);
      return randomBytes(length);
    },
    sha256: (...parts) => digest(32, parts),
    sha256Stream: () => {
      const parts: Uint8Array[] = [];
      return { update: (piece) => void parts.push(piece.slice()), digest: () => digest(32, parts) };
    },
    sha384: (...parts) => digest(48, parts),
    hmacSha256: (key, message) => digest(32, [key, message]),
    hkdfExtract: (hash, salt, inputKeyMaterial) => digest(HASH_BYTES[hash], [salt, inputKeyMaterial]),
    hkdfExpand: (_hash, pseudorandomKey, info, length) => digest(length, [pseudorandomKey, info]),
    generateKeyPair: (curve) => keyPair(curve, scalarOf(randomBytes(curveFacts(curve).fieldBytes))),
    importPrivateKey: (pkcs8) => {
      const { curve, scalar } = decodePkcs8(pkcs8);
      return keyPair(curve, scalar);
    },
    exportPrivateKey: (key) => encodePkcs8(key.curve, own(key).scalar, own(key).point),
    importPublicKey: (spki) => {
      const { curve, point } = decodeSpki(spki);
      return publicKey(curve, point);
    },
    importPoint: (curve, point) => {
      if (!hasPointShape(curveFacts(curve), point)) throw new CryptoError("bad-point", "public key");
      return publicKey(curve, point.slice());
    },
    sign: (key, message) => signatureOf(key.curve, own(key).point, message),
    verify: (key, message, signature) => equal(signatureOf(key.curve, key.point, message), signature),
    agree: (key, peer) => {
      checkSameCurve(key, peer);
      const points = [own(key).point, peer.point];
      return digest(curveFacts(key.curve).fieldBytes, [AGREEING, ...points.sort(compare)]);
    },
    mlKem: simulatedMlKem(randomBytes),
    aead: (key) => {
      checkAeadKey(key);
      return aeadKey(key.slice());
    },
    sealingStream: aeadStream,
    openingStream: (key, nonce, tag) => {
      const stream = aeadStream(key, nonce);
      return { ...stream, finish: () => equal(stream.finish(), tag) };
    },
    wipe: (secret) => {
      if (secret instanceof Uint8Array) secret.fill(0);
    },
    equal,
  };
}

/** The secret is a digest of the public key and the ciphertext, which have the same length. */
function simulatedMlKem(randomBytes: (length: number) => Uint8Array): MlKem {
  const draw = (): Uint8Array => digest(ML_KEM_PUBLIC_KEY_BYTES, [randomBytes(16)]);
  const secretOf = (key: Uint8Array, ciphertext: Uint8Array): Uint8Array =>
    digest(ML_KEM_SECRET_BYTES, [ENCAPSULATING, key, ciphertext]);
  return {
    generateKeyPair: () => {
      const key = draw();
      return mlKemKeyPair(key, key.slice(), secretOf);
    },
    encapsulate: (key) => {
      if (key.length !== ML_KEM_PUBLIC_KEY_BYTES) throw new CryptoError("malformed", "ML-KEM key");
      const ciphertext = draw();
      return { ciphertext, secret: secretOf(key, ciphertext) };
    },
  };
}

function aeadKey(key: Uint8Array): AeadKey {
  const tagOf = (nonce: Uint8Array, aad: Uint8Array, text: Uint8Array): Uint8Array => {
    checkNonce(nonce);
    return digest(AEAD_TAG_BYTES, [SEALING, key, nonce, lengthOf(aad), aad, text]);
  };
  return {
    seal: (nonce, aad, plaintext) => ({ ciphertext: plaintext.slice(), tag: tagOf(nonce, aad, plaintext) }),
    open: (nonce, aad, ciphertext, tag) => (equal(tagOf(nonce, aad, ciphertext), tag) ? ciphertext.slice() : undefined),
  };
}

/** Keeps every piece until the end, because simulated messages are small. */
function aeadStream(key: Uint8Array, nonce: Uint8Array): SealingStream {
  checkStream(key, nonce);
  const aead = aeadKey(key.slice());
  const ownNonce = nonce.slice();
  const aad: Uint8Array[] = [];
  const text: Uint8Array[] = [];
  return {
    authenticate: (piece) => void aad.push(piece.slice()),
    update: (piece) => {
      text.push(piece.slice());
      return piece.slice();
    },
    finish: () => aead.seal(ownNonce, concat(aad), concat(text)).tag,
  };
}

function keyPair(curve: Curve, scalar: Uint8Array): KeyPair {
  const point = concat([Uint8Array.of(UNCOMPRESSED), digest(2 * curveFacts(curve).fieldBytes, [POINT, scalar])]);
  const privateKey: SimulatedPrivateKey = { type: "private", curve, scalar, point };
  return { privateKey, publicKey: publicKey(curve, point) };
}

/**
 * Simulated {@link KeyWrapping}. The public key and the private key are the same bytes.
 * @param randomBytes - See {@link simulatedSuite}.
 */
export function simulatedKeyWrapping(randomBytes: (length: number) => Uint8Array): KeyWrapping {
  const mask = (key: Uint8Array, bytes: Uint8Array): Uint8Array => {
    const stream = digest(bytes.length, [WRAPPING, key]);
    return bytes.map((byte, index) => byte ^ (stream[index] ?? 0));
  };
  return {
    generateKeyPair: () => {
      const privateKey = randomBytes(16);
      return { publicKey: pemEncode("PUBLIC KEY", privateKey), privateKey };
    },
    wrap: (key, secret) => {
      checkSecretLength(secret);
      const own = pemDecode("PUBLIC KEY", key);
      return concat([digest(8, [own, secret]), mask(own, secret)]);
    },
    unwrap: (key, wrapped) => {
      const secret = mask(key, wrapped.subarray(8));
      return equal(digest(8, [key, secret]), wrapped.subarray(0, 8)) ? secret : undefined;
    },
  };
}

function own(key: PrivateKey): SimulatedPrivateKey {
  // Only `keyPair` makes handles with a scalar.
  if ("scalar" in key) return key as SimulatedPrivateKey;
  throw new TypeError("this key belongs to another suite");
}

/** Returns a valid private value for both curves: not 0, and below their order. */
function scalarOf(drawn: Uint8Array): Uint8Array {
  const scalar = drawn.slice();
  scalar[0] = (scalar[0] ?? 0) & 0x7f;
  scalar[scalar.length - 1] = (scalar.at(-1) ?? 0) | 1;
  return scalar;
}

/** Returns r ‖ s. Both are in the valid range. */
function signatureOf(curve: Curve, point: Uint8Array, message: Uint8Array): Uint8Array {
  const { fieldBytes } = curveFacts(curve);
  const r = scalarOf(digest(fieldBytes, [SIGNING, point, message]));
  const s = scalarOf(digest(fieldBytes, [point, r]));
  return concat([r, s]);
}

/**
 * Hashes the joined parts to `length` bytes. It has two lanes of 32 bits, takes four bytes at a
 * time, and follows Bryc's cyrb53. Two inputs do not have the same digest by accident, but anyone
 * can make such a pair.
 */
function digest(length: number, parts: readonly Uint8Array[]): Uint8Array {
  let a = 0xdeadbeef ^ length;
  let b = 0x41c6ce57;
  let word = 0;
  let total = 0;
  const fold = (): void => {
    a = Math.imul(a ^ word, 2654435761);
    a ^= a >>> 15; // Otherwise the upper bits of a word would never reach the lower ones.
    b = Math.imul(b ^ word, 1597334677);
    b ^= b >>> 13;
  };
  for (const part of parts) {
    const { length: bytes } = part;
    let at = 0;
    const single = (): void => {
      word |= (part[at++] ?? 0) << ((total & 3) * 8);
      total++;
      if ((total & 3) === 0) {
        fold();
        word = 0;
      }
    };
    while ((total & 3) !== 0 && at < bytes) single();
    const start = at;
    for (; at + 3 < bytes; at += 4) {
      const low = (part[at] ?? 0) | ((part[at + 1] ?? 0) << 8);
      word = low | ((part[at + 2] ?? 0) << 16) | ((part[at + 3] ?? 0) << 24);
      fold();
    }
    total += at - start;
    if (at > start) word = 0;
    while (at < bytes) single();
  }
  if ((total & 3) !== 0) fold();
  word = total;
  fold();
  const out = new Uint8Array(length);
  for (let offset = 0; offset < length; offset += 4) {
    a = Math.imul(a ^ (a >>> 16) ^ offset, 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
    b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
    for (let index = offset; index < Math.min(offset + 4, length); index++)
      out[index] = (a >>> ((index & 3) * 8)) & 0xff;
  }
  return out;
}

function compare(a: Uint8Array, b: Uint8Array): number {
  for (const [index, byte] of a.entries()) {
    const other = b[index] ?? -1;
    if (byte !== other) return byte - other;
  }
  return a.length - b.length;
}

function lengthOf(bytes: Uint8Array): Uint8Array {
  return Uint8Array.of(bytes.length >>> 24, bytes.length >>> 16, bytes.length >>> 8, bytes.length);
}

function label(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}
