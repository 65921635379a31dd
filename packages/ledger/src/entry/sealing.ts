/**
 * Chooses the key and the nonce of an entry or a snapshot (docs/spec/ledger.md §4).
 *
 * Version 1 is CCF's: the ledger secret is the key, and the transaction id is the nonce. That is
 * safe only while no id is used twice. But a directory that is put back to an older copy uses its
 * ids again, and no program can notice that.
 *
 * Version 2 needs no memory of the past and no randomness. It derives both from the text itself, so
 * they repeat only where the very same text is sealed again:
 *
 * - The nonce of an entry is a hash of its IV and its public domain. The public domain has a digest
 *   of the commitment, the commitment depends on the salt in the stamp, and that salt is a keyed
 *   hash of the whole plaintext. Only signatures have no stamp, and they have no plaintext.
 * - The key of a snapshot depends on the leaf of its signature entry. That leaf covers all earlier
 *   entries, and those decide every byte of the snapshot.
 *
 * Version 3 is version 2 for an entry without a stamp. Its commit evidence is a keyed hash of the
 * plaintext, and so takes the place of the salt. Nodes stamp their entries, and never write it.
 *
 * The field that CCF reserves names the version. So the layout stays the same, and every reader of
 * the public domain keeps working.
 */
import type { AeadKey, CryptoSuite } from "@sealane/crypto";
import { concatBytes, utf8 } from "@sealane/wire";
import { IV_BYTES, IV_OFFSET, PUBLIC_LENGTH_OFFSET } from "../limits.js";
import { FieldWriter } from "./field-writer.js";

export type Sealing = 1 | 2 | 3;

export const RESERVED_BYTES = 8;
/** CCF once wrote an earlier seqno here, or a negative number. This is above 5 × 10¹³. */
const RESERVED = { 1: new Uint8Array(RESERVED_BYTES), 2: utf8("seal 2\0\0"), 3: utf8("seal 3\0\0") } as const;

const ENTRIES_LABEL = utf8("sealane entries");
const SNAPSHOTS_LABEL = utf8("sealane snapshots");
/**
 * NIST SP 800-38D §8.3 allows one key 2³² nonces that look random. This leaves room for thousands
 * of histories that begin at the same copy.
 */
const ENTRIES_PER_KEY = 2 ** 20;

/** @returns The bytes of the reserved field. Do not write into them. */
export function reservedFor(sealing: Sealing): Uint8Array {
  return RESERVED[sealing];
}

/** @param offset - Where the reserved field begins. */
export function sealingAt(bytes: Uint8Array, offset: number): Sealing {
  if (isAt(bytes, offset, RESERVED[2])) return 2;
  return isAt(bytes, offset, RESERVED[3]) ? 3 : 1;
}

function isAt(bytes: Uint8Array, offset: number, reserved: Uint8Array): boolean {
  for (let index = 0; index < RESERVED_BYTES; index++) if (bytes[offset + index] !== reserved[index]) return false;
  return true;
}

/** Gives the keys and nonces of all entries under one ledger secret. */
export class EntryCiphers {
  readonly #suite: CryptoSuite;
  readonly #secret: Uint8Array;
  readonly #direct: AeadKey;
  /** Readers go through the ledger in order, so one key is enough. */
  #last: { readonly number: number; readonly aead: AeadKey } | undefined;

  /** @param secret - Borrowed for the life of this object. @param direct - The secret as a key. */
  constructor(suite: CryptoSuite, secret: Uint8Array, direct: AeadKey) {
    this.#suite = suite;
    this.#secret = secret;
    this.#direct = direct;
  }

  keyOf(sealing: Sealing, seqno: number): AeadKey {
    if (sealing === 1) return this.#direct;
    const number = Math.floor(seqno / ENTRIES_PER_KEY);
    if (this.#last?.number !== number) {
      const put = new FieldWriter(new Uint8Array(8));
      put.u64(number);
      const key = this.#suite.hmacSha256(this.#secret, concatBytes(ENTRIES_LABEL, put.target));
      this.#last = { number, aead: this.#suite.aead(key) };
      this.#suite.wipe(key);
    }
    return this.#last.aead;
  }

  /** @param publicEnd - Where the public domain of this entry ends. */
  nonceOf(sealing: Sealing, entry: Uint8Array, publicEnd: number): Uint8Array {
    if (sealing === 1) return entry.subarray(IV_OFFSET, PUBLIC_LENGTH_OFFSET);
    return this.#suite.sha256(entry.subarray(IV_OFFSET, publicEnd)).subarray(0, IV_BYTES);
  }
}

/**
 * @param leaf - The leaf of the signature entry at which the snapshot is taken.
 * @returns The key of a snapshot. Its nonce is its IV in every version.
 */
export function snapshotKey(suite: CryptoSuite, secret: Uint8Array, sealing: Sealing, leaf: Uint8Array): Uint8Array {
  return sealing === 1 ? secret : suite.hmacSha256(secret, concatBytes(SNAPSHOTS_LABEL, leaf));
}
