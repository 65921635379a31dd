/**
 * Makes commit evidence (docs/spec/ledger.md §5). Nobody can make this text without the ledger
 * secret. The service reveals the text once the transaction is committed.
 *
 * Every entry contains the SHA-256 of its evidence. So this code must be fast, and reuses its
 * buffers.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { formatTxId, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { DIGEST_BYTES } from "../limits.js";

/** CCF only uses the first 8 bytes of a longer label. All real ledgers agree on these. */
const COMMIT_SECRET_LABEL = utf8("Commit S");

const PREFIX = utf8("ce:");
const COLON = 0x3a;
/** At most 10 digits of view, a dot, and 16 digits of seqno. */
const TX_ID_BYTES_MAX = 10 + 1 + 16;
const EVIDENCE_BYTES_MAX = PREFIX.length + TX_ID_BYTES_MAX + 1 + 2 * DIGEST_BYTES;
const HEX_DIGITS = utf8("0123456789abcdef");

/** HMAC (RFC 2104 §2): the block size of SHA-256, and the two bytes that mask the key. */
const BLOCK_BYTES = 64;
const INNER_PAD = 0x36;
const OUTER_PAD = 0x5c;

/** Makes the evidence of all transactions under one ledger secret. */
export class EvidenceMaker {
  readonly #suite: CryptoSuite;
  // The HMAC key never changes, so both masked keys are prepared here. Two hashes over these
  // buffers take half the time of an HMAC object.
  readonly #inner = new Uint8Array(BLOCK_BYTES + TX_ID_BYTES_MAX);
  readonly #outer = new Uint8Array(BLOCK_BYTES + DIGEST_BYTES);
  /** Holds one evidence text. The next call overwrites it. */
  readonly #evidence = new Uint8Array(EVIDENCE_BYTES_MAX);

  /** @param ledgerSecret - 32 bytes. Borrowed for the call. */
  constructor(suite: CryptoSuite, ledgerSecret: Uint8Array) {
    this.#suite = suite;
    const commitSecret = suite.hmacSha256(ledgerSecret, COMMIT_SECRET_LABEL);
    for (let index = 0; index < BLOCK_BYTES; index++) {
      const byte = commitSecret[index] ?? 0; // HMAC pads the key with zeros
      this.#inner[index] = byte ^ INNER_PAD;
      this.#outer[index] = byte ^ OUTER_PAD;
    }
    suite.wipe(commitSecret);
    this.#evidence.set(PREFIX);
  }

  /**
   * Returns `ce:<view>.<seqno>:<64 hex digits>`.
   * @param commitment - The digits, if the entry has a stamp.
   */
  text(txId: TxId, commitment?: Uint8Array): string {
    return fromUtf8(this.#make(txId, commitment));
  }

  /** Returns the SHA-256 of the text, 32 bytes. */
  digest(txId: TxId, commitment?: Uint8Array): Uint8Array {
    return this.#suite.sha256(this.#make(txId, commitment));
  }

  #make(txId: TxId, commitment: Uint8Array | undefined): Uint8Array {
    const evidence = this.#evidence;
    const id = formatTxId(txId);
    for (let index = 0; index < id.length; index++) {
      const charCode = id.charCodeAt(index);
      this.#inner[BLOCK_BYTES + index] = charCode;
      evidence[PREFIX.length + index] = charCode;
    }
    const nonce = commitment ?? this.#hmac(id.length);
    let end = PREFIX.length + id.length;
    evidence[end++] = COLON;
    for (let index = 0; index < DIGEST_BYTES; index++) {
      const byte = nonce[index] ?? 0;
      evidence[end++] = HEX_DIGITS[byte >> 4] ?? 0; // the index is below 16
      evidence[end++] = HEX_DIGITS[byte & 15] ?? 0;
    }
    return evidence.subarray(0, end);
  }

  #hmac(idBytes: number): Uint8Array {
    this.#outer.set(this.#suite.sha256(this.#inner.subarray(0, BLOCK_BYTES + idBytes)), BLOCK_BYTES);
    return this.#suite.sha256(this.#outer);
  }
}
