/** One receive key. It opens each record once, and counts the records that fail. */
import { AEAD_TAG_BYTES, type CryptoSuite } from "@sealane/crypto";
import { FRAME_FORWARDED, type FrameType } from "@sealane/wire/messages";
import type { RecordErrorCode } from "../errors.js";
import { RECORDS_MAX } from "../limits.js";
import { type DirectionSecrets, RecordCipher } from "./record-cipher.js";
import type { RecordFormat } from "./record-format.js";
import { ReplayWindow } from "./replay-window.js";

const EMPTY = new Uint8Array(0);

/**
 * Opens records (docs/spec/channel.md §5). When two nodes change to another connection, records may
 * arrive out of order, within the replay window. Counters may be missing, because a lost connection
 * loses records.
 */
export class ReceiveKey {
  /** The exchange that made this key, 8 bytes as hex. */
  readonly handshakeId: string;
  /** Every record names its key by this id. It is not secret. */
  readonly keyId: number;
  readonly #format: RecordFormat;
  readonly #cipher: RecordCipher;
  readonly #tag = new Uint8Array(AEAD_TAG_BYTES);
  // Invariant: it holds only counters whose tag has verified.
  readonly #accepted: ReplayWindow;
  #received = 0;
  #failedOpens = 0;

  /** @param secrets - Owned by this key from now on. */
  constructor(suite: CryptoSuite, format: RecordFormat, secrets: DirectionSecrets, handshakeId: string) {
    this.handshakeId = handshakeId;
    this.keyId = format.readKeyId(secrets.keyId, 0);
    this.#format = format;
    this.#cipher = new RecordCipher(suite, format, secrets);
    this.#accepted = new ReplayWindow(format.windowRecords);
  }

  /** The highest counter accepted; 0 before the first record. */
  get lastCounter(): number {
    return this.#accepted.newest;
  }

  /** How many records this key has opened. */
  get received(): number {
    return this.#received;
  }

  /** How many records had a tag that did not verify. */
  get failedOpens(): number {
    return this.#failedOpens;
  }

  /**
   * Opens one record. The caller has checked that its trailer is complete and names this key.
   * @param payload - Borrowed.
   * @param header - A view of the start of the payload. The trailer follows it.
   * @returns The plaintext, or why the record was refused. The plaintext is empty unless the frame
   * holds a forwarded message.
   */
  open(frameType: FrameType, header: Uint8Array, payload: Uint8Array): Uint8Array | RecordErrorCode {
    const counter = this.#format.readCounter(payload, header.length);
    if (this.#accepted.refuses(counter)) return "replayed-counter";
    // An honest sender stops earlier. Above 2^32 two counters would share one nonce.
    if (counter > RECORDS_MAX) return "counter-too-high";
    this.#format.readTag(this.#tag, payload, header.length);
    // Ledger entries follow a consensus record in clear. A digest in the header protects them.
    const isEncrypted = frameType === FRAME_FORWARDED;
    const ciphertext = isEncrypted ? payload.subarray(header.length + this.#format.trailerBytes) : EMPTY;
    const plaintext = this.#cipher.open(counter, frameType, header, ciphertext, this.#tag);
    if (plaintext === undefined) {
      this.#failedOpens += 1;
      return "bad-tag";
    }
    // The counter is marked only now. Otherwise a forged record could block the genuine one.
    this.#accepted.add(counter);
    this.#received += 1;
    return plaintext;
  }

  /** Wipes the key. Any later use throws. */
  wipe(): void {
    this.#cipher.wipe();
  }
}
