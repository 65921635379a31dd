/**
 * The portable suite, which uses the audited `@noble` packages and runs wherever JavaScript runs.
 * Its signatures are deterministic (RFC 6979), so a run with seeded random bytes repeats byte for
 * byte. Its time may depend on secrets, because `bigint` arithmetic does. Use the native suite in a
 * server.
 */

import { gcm } from "@noble/ciphers/aes.js";
import { equalBytes as equalConstantTime } from "@noble/ciphers/utils.js";
import { expand, extract } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { randomBytes } from "@noble/hashes/utils.js";
import { concat } from "../bytes.js";
import { publicKey } from "../encoding/curves.js";
import { decodePkcs8, decodeSpki, encodePkcs8 } from "../encoding/key-encoding.js";
import {
  AEAD_TAG_BYTES,
  type AeadKey,
  type CryptoSuite,
  type Curve,
  checkExpand,
  checkNonce,
  checkRandomLength,
  type KeyPair,
  type SealedBytes,
} from "../suite.js";
import { nobleCurve } from "./noble-curves.js";
import { NobleGcmStream } from "./noble-gcm-stream.js";
import { importPoint, NOBLE_HASHES, nobleHash, nobleVerifier } from "./noble-verifier.js";
import {
  checkAeadKey,
  checkOwnPoint,
  checkSameCurve,
  liveAeadKey,
  notASecretOf,
  PrivateKeys,
} from "./suite-secrets.js";

const privateKeys = new PrivateKeys<Uint8Array>("noble");

/** The portable {@link CryptoSuite}. */
export const nobleSuite: CryptoSuite = {
  name: "noble",
  randomBytes: (length) => {
    checkRandomLength(length);
    return randomBytes(length);
  },
  ...nobleVerifier,
  sha256Stream: () => {
    const state = sha256.create();
    return { update: (piece) => void state.update(piece), digest: () => state.digest() };
  },
  sha384: (...parts) => nobleHash("SHA-384", parts),
  hmacSha256: (key, message) => hmac(sha256, key, message),
  hkdfExtract: (name, salt, inputKeyMaterial) => extract(NOBLE_HASHES[name], inputKeyMaterial, salt),
  hkdfExpand: (name, pseudorandomKey, info, length) => {
    checkExpand(NOBLE_HASHES[name].outputLen, pseudorandomKey, length);
    return expand(NOBLE_HASHES[name], pseudorandomKey, info, length);
  },
  generateKeyPair: (curve) => {
    const { noble } = nobleCurve(curve);
    return keyPairFromScalar(curve, noble.utils.randomSecretKey());
  },
  importPrivateKey: (pkcs8) => {
    const { curve, scalar, point } = decodePkcs8(pkcs8);
    const keyPair = keyPairFromScalar(curve, scalar);
    checkOwnPoint(point, keyPair.publicKey.point);
    return keyPair;
  },
  exportPrivateKey: (key) => {
    const { noble } = nobleCurve(key.curve);
    const scalar = privateKeys.get(key);
    return encodePkcs8(key.curve, scalar, noble.getPublicKey(scalar, false));
  },
  importPublicKey: (spki) => {
    const { curve, point } = decodeSpki(spki);
    return importPoint(curve, point);
  },
  importPoint,
  sign: (key, message, name) => {
    const { noble, defaultHash } = nobleCurve(key.curve);
    const digest = nobleHash(name ?? defaultHash, [message]);
    return noble.sign(digest, privateKeys.get(key), { prehash: false, lowS: false });
  },
  agree: (own, peer) => {
    const { noble, fieldBytes } = nobleCurve(own.curve);
    checkSameCurve(own, peer);
    // This checks the peer's point again. The result cannot be the point at infinity, because both
    // curves have a prime order.
    const shared = noble.getSharedSecret(privateKeys.get(own), peer.point, false);
    const x = shared.slice(1, 1 + fieldBytes);
    shared.fill(0);
    return x;
  },
  aead: (key) => new NobleAeadKey(key),
  sealingStream: (key, nonce) => {
    const stream = new NobleGcmStream(key, nonce);
    return {
      authenticate: (aad) => stream.authenticate(aad),
      update: (plaintext) => stream.seal(plaintext),
      finish: () => stream.tag(),
    };
  },
  openingStream: (key, nonce, tag) => {
    const stream = new NobleGcmStream(key, nonce);
    return {
      authenticate: (aad) => stream.authenticate(aad),
      update: (ciphertext) => stream.open(ciphertext),
      finish: () => equalConstantTime(stream.tag(), tag),
    };
  },
  wipe: (secret) => {
    if (secret instanceof Uint8Array) secret.fill(0);
    else if (secret instanceof NobleAeadKey) secret.wipe();
    else if (privateKeys.has(secret)) privateKeys.wipe(secret)?.fill(0);
    else throw notASecretOf("noble");
  },
  equal: equalConstantTime,
};

/** @param scalar - A valid private value. The key owns it from now on. */
function keyPairFromScalar(curve: Curve, scalar: Uint8Array): KeyPair {
  const point = nobleCurve(curve).noble.getPublicKey(scalar, false);
  return { privateKey: privateKeys.add(curve, scalar), publicKey: publicKey(curve, point) };
}

class NobleAeadKey implements AeadKey {
  #key: Uint8Array | undefined;

  constructor(key: Uint8Array) {
    checkAeadKey(key);
    this.#key = key.slice();
  }

  seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): SealedBytes {
    checkNonce(nonce);
    const sealed = gcm(liveAeadKey(this.#key), nonce, aad).encrypt(plaintext);
    return { ciphertext: sealed.slice(0, plaintext.length), tag: sealed.slice(plaintext.length) };
  }

  open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined {
    checkNonce(nonce);
    const key = liveAeadKey(this.#key);
    if (tag.length !== AEAD_TAG_BYTES) return undefined;
    try {
      return gcm(key, nonce, aad).decrypt(concat([ciphertext, tag]));
    } catch {
      return undefined; // All lengths are right, so the tag is wrong.
    }
  }

  wipe(): void {
    this.#key?.fill(0);
    this.#key = undefined;
  }
}
