/** AES-GCM for the records of one direction. Its owner decides which counters it may get. */
import type { AeadKey, CryptoSuite, SealedBytes } from "@sealane/crypto";
import type { FrameType } from "@sealane/wire/messages";
import type { RecordFormat } from "./record-format.js";

/** What the key schedule derives for one direction. The `RecordCipher` that gets it wipes `key`. */
export interface DirectionSecrets {
  /** 32 bytes, AES-256. */
  readonly key: Uint8Array;
  /** As long as the format's nonce. */
  readonly iv: Uint8Array;
  /** 4 bytes, public. */
  readonly keyId: Uint8Array;
}

/** It reuses its memory, because a key seals tens of thousands of headers per second. */
export class RecordCipher {
  readonly #suite: CryptoSuite;
  readonly #format: RecordFormat;
  readonly #aead: AeadKey;
  readonly #iv: Uint8Array;
  readonly #nonce: Uint8Array;
  #aad: Uint8Array = new Uint8Array(0);

  /** @param secrets - Owned by this cipher from now on. */
  constructor(suite: CryptoSuite, format: RecordFormat, secrets: DirectionSecrets) {
    this.#suite = suite;
    this.#format = format;
    this.#aead = suite.aead(secrets.key);
    suite.wipe(secrets.key);
    this.#iv = secrets.iv;
    this.#nonce = new Uint8Array(format.nonceBytes);
  }

  seal(counter: number, type: FrameType, header: Uint8Array, plaintext: Uint8Array): SealedBytes {
    this.#prepare(counter, type, header);
    return this.#aead.seal(this.#nonce, this.#aad, plaintext);
  }

  open(counter: number, type: FrameType, header: Uint8Array, text: Uint8Array, tag: Uint8Array) {
    this.#prepare(counter, type, header);
    return this.#aead.open(this.#nonce, this.#aad, text, tag);
  }

  wipe(): void {
    this.#suite.wipe(this.#aead);
    this.#suite.wipe(this.#iv);
  }

  /** Writes the nonce and the additional data, which the tag covers besides the ciphertext. */
  #prepare(counter: number, type: FrameType, header: Uint8Array): void {
    this.#format.writeNonce(this.#nonce, this.#iv, counter);
    const length = this.#format.aadPrefixBytes + header.length;
    if (this.#aad.length !== length) {
      const memory = this.#aad.buffer.byteLength < length ? new ArrayBuffer(Math.max(256, length)) : this.#aad.buffer;
      this.#aad = new Uint8Array(memory, 0, length);
    }
    this.#format.writeAadPrefix(this.#aad, type);
    this.#aad.set(header, this.#format.aadPrefixBytes);
  }
}
