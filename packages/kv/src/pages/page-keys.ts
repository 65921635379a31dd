/**
 * The keys and nonces of a page file (docs/spec/node.md §4.4).
 *
 * The key of a page depends on its version. Versions count up from a random value, so each process
 * has keys of its own, and takes another one after 2²⁴ pages. NIST SP 800-38D §8.3 allows one key
 * 2³² such nonces, which leaves room for pages that are written several times.
 *
 * A nonce is a keyed hash of all that it seals. So it repeats only for the same text, even in a
 * virtual machine that is put back together with its memory.
 */
import { concatBytes, utf8 } from "@sealane/wire";
import { setU32 } from "@sealane/wire/codec";
import { NONCE_BYTES, type PageStorage, upperVersionIn } from "./page-file.js";

const KEY_LABEL = utf8("sealane page key");
const NONCE_LABEL = utf8("sealane page nonces");
/** A file has a key for each process whose pages are still in use. Deriving one takes some µs. */
const KEPT_KEYS_MAX = 4_096;

type Aead = PageStorage["key"];

/** The part of a `CryptoSuite` that pages need. */
interface Suite {
  sha256(...parts: Uint8Array[]): Uint8Array;
  hmacSha256(key: Uint8Array, message: Uint8Array): Uint8Array;
  aead(key: Uint8Array): Aead;
}

export class PageKeys implements Aead {
  readonly #suite: Suite;
  readonly #secret: Uint8Array;
  readonly #nonceSecret: Uint8Array;
  readonly #kept = new Map<number, Aead>();

  /** @param secret - 32 bytes that serve nothing else. This object owns them. */
  constructor(suite: Suite, secret: Uint8Array) {
    this.#suite = suite;
    this.#secret = secret;
    this.#nonceSecret = suite.hmacSha256(secret, NONCE_LABEL);
  }

  seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): ReturnType<Aead["seal"]> {
    return this.#keyOf(aad).seal(nonce, aad, plaintext);
  }

  open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined {
    return this.#keyOf(aad).open(nonce, aad, ciphertext, tag);
  }

  /**
   * Nobody sees the rest of the hash, so nobody can extend it, and it does the work of an HMAC.
   * @param aad - Always of the same length.
   */
  nonceOf(aad: Uint8Array, plaintext: Uint8Array): Uint8Array {
    return this.#suite.sha256(this.#nonceSecret, aad, plaintext).subarray(0, NONCE_BYTES);
  }

  #keyOf(aad: Uint8Array): Aead {
    const number = upperVersionIn(aad);
    let aead = this.#kept.get(number);
    if (aead === undefined) {
      const message = concatBytes(KEY_LABEL, new Uint8Array(4));
      setU32(message, KEY_LABEL.length, number);
      const key = this.#suite.hmacSha256(this.#secret, message);
      aead = this.#suite.aead(key);
      key.fill(0);
      if (this.#kept.size === KEPT_KEYS_MAX) this.#kept.clear();
      this.#kept.set(number, aead);
    }
    return aead;
  }
}
