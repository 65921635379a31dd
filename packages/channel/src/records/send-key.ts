/** One send key. It counts what it seals, so it never uses a nonce twice. */
import type { CryptoSuite } from "@sealane/crypto";
import type { FrameType } from "@sealane/wire/messages";
import { RECORDS_MAX } from "../limits.js";
import { type DirectionSecrets, RecordCipher } from "./record-cipher.js";
import type { RecordFormat } from "./record-format.js";

const EMPTY: Uint8Array = new Uint8Array(0);

/**
 * Seals records (docs/spec/channel.md §5).
 *
 * AES-GCM breaks if one key uses a nonce twice: anyone who sees both records can forge others. This
 * cannot happen here. Each exchange derives a new key, one `SendKey` is made from it, and its
 * counter only grows. Replays, losses and restarts do not change that.
 */
export class SendKey {
  readonly #format: RecordFormat;
  readonly #cipher: RecordCipher;
  readonly #keyId: Uint8Array;
  // Invariant: the counter of the last nonce that was used; 0 before the first. It only grows.
  #sent = 0;

  /** @param secrets - Owned by this key from now on. */
  constructor(suite: CryptoSuite, format: RecordFormat, secrets: DirectionSecrets) {
    this.#format = format;
    this.#cipher = new RecordCipher(suite, format, secrets);
    this.#keyId = secrets.keyId;
  }

  /** How many records this key has sealed. The last one carried this counter. */
  get sent(): number {
    return this.#sent;
  }

  /**
   * Seals a header, and a plaintext if there is one.
   * @returns Trailer ‖ ciphertext, fresh.
   */
  seal(frameType: FrameType, header: Uint8Array, plaintext = EMPTY): Uint8Array {
    // The record layer stops earlier. This check protects against its bugs, and lets the format
    // write counters as 32 bits.
    if (this.#sent >= RECORDS_MAX) throw new RangeError("the send key is used up");
    // This counts before the nonce is used. If the AEAD throws, that nonce is not used again.
    this.#sent += 1;
    const { ciphertext, tag } = this.#cipher.seal(this.#sent, frameType, header, plaintext);
    const sealed = new Uint8Array(this.#format.trailerBytes + ciphertext.length);
    this.#format.writeTrailer(sealed, this.#keyId, this.#sent, tag);
    if (ciphertext.length > 0) sealed.set(ciphertext, this.#format.trailerBytes);
    return sealed;
  }

  /** Wipes the key. Any later use throws. */
  wipe(): void {
    this.#cipher.wipe();
  }
}
