/**
 * Makes the commitment of a transaction: a tree of salted digests of its time, its caller and each
 * of its changes (docs/spec/proofs.md §2). The salts come from the ledger secret and the stamp, so
 * every node can open a change later.
 */
import type { CryptoSuite } from "@sealane/crypto";
import {
  changeBytes,
  headBytes,
  hiddenBytes,
  type Join,
  ledgerJoin,
  mapBytes,
  putU32,
  rootOf,
  SALT_BYTES,
} from "@sealane/verify/parts";
import { formatTxId, type TxId, utf8, type WriteSet } from "@sealane/wire";
import { DIGEST_BYTES } from "../limits.js";
import { FieldWriter } from "./field-writer.js";
import { bytesOfName } from "./map-names.js";
import { STAMP_SALT_BYTES, type Stamped, type Written } from "./stamp.js";

const SALT_SECRET_LABEL = utf8("sealane salts");
const STAMP_SECRET_LABEL = utf8("sealane stamps");
/** The secret, a view, a seqno and an index. The salt of the stamp follows, if there is one. */
const SALT_INPUT_BYTES = DIGEST_BYTES + 4 + 8 + 4;
/** Most entries fit into this, and need no memory of their own for the salt of their stamp. */
const SCRATCH_BYTES = 16 * 1024;
const NO_MAPS = new Uint8Array(DIGEST_BYTES);

export interface Hidden {
  readonly salt: Uint8Array;
  readonly digest: Uint8Array;
}

export interface CommittedChange {
  readonly value: Hidden;
  readonly leaf: Uint8Array;
}

/** The commitment with all that a proof may reveal of it. The lists are in the stamp's order. */
export interface Commitment {
  readonly root: Uint8Array;
  readonly caller: Hidden;
  readonly maps: readonly { readonly leaf: Uint8Array; readonly changes: readonly CommittedChange[] }[];
}

/** Makes the commitments of all transactions under one ledger secret. */
export class Committer {
  readonly #suite: CryptoSuite;
  readonly #join: Join<Uint8Array>;
  readonly #saltInput = new Uint8Array(SALT_INPUT_BYTES + STAMP_SALT_BYTES);
  readonly #unsaltedInput = this.#saltInput.subarray(0, SALT_INPUT_BYTES);
  readonly #stampSecret: Uint8Array;
  /** Only a primary needs it. */
  #scratch: Uint8Array | undefined;
  /** One of the two inputs, for the transaction that is being opened. */
  #input = this.#unsaltedInput;
  readonly #anySalt = new Uint8Array(SALT_BYTES);
  #salts: Uint8Array = NO_MAPS;

  /** @param ledgerSecret - 32 bytes. Borrowed for the call. */
  constructor(suite: CryptoSuite, ledgerSecret: Uint8Array) {
    this.#suite = suite;
    this.#join = ledgerJoin(suite);
    const saltSecret = suite.hmacSha256(ledgerSecret, SALT_SECRET_LABEL);
    this.#saltInput.set(saltSecret);
    suite.wipe(saltSecret);
    this.#stampSecret = suite.hmacSha256(ledgerSecret, STAMP_SECRET_LABEL);
  }

  /**
   * Makes the salt of a stamp. Nobody sees the rest of the hash, so it does the work of an HMAC.
   * @param writeSet - All maps of the entry. Its stamp ends before the salt.
   * @internal
   */
  saltOf(writeSet: WriteSet): Uint8Array {
    let length = DIGEST_BYTES;
    for (const { name, writes, removes } of writeSet) {
      length += 3 * 8 + bytesOfName(name).length;
      for (const { 0: key, 1: value } of writes) length += 2 * 8 + key.length + value.length;
      for (const key of removes) length += 8 + key.length;
    }
    this.#scratch ??= new Uint8Array(SCRATCH_BYTES);
    const put = new FieldWriter(length <= SCRATCH_BYTES ? this.#scratch : new Uint8Array(length));
    put.bytes(this.#stampSecret);
    for (const map of writeSet) {
      put.blob(bytesOfName(map.name));
      put.changes(map);
    }
    const { written } = put;
    const salt = this.#suite.sha256(written).subarray(0, STAMP_SALT_BYTES);
    written.fill(0);
    return salt;
  }

  /**
   * The digits of the commit evidence in version 3 of the sealing. A receipt shows them, so they
   * also depend on the id. Otherwise they would tell which entries have equal changes.
   * @internal
   */
  evidenceOf(entry: Written): Uint8Array {
    return this.#suite.hmacSha256(this.saltOf(entry.writeSet), utf8(formatTxId(entry)));
  }

  /** @returns 32 bytes. */
  commit(txId: TxId, stamped: Stamped): Uint8Array {
    return this.#open(txId, stamped, this.#anySalt).root;
  }

  open(txId: TxId, stamped: Stamped): Commitment {
    return this.#open(txId, stamped, undefined);
  }

  /** @param salt - Memory that all salts share, if the caller reads none of them. */
  #open({ view, seqno }: TxId, stamped: Stamped, salt: Uint8Array | undefined): Commitment {
    const suite = this.#suite;
    putU32(this.#saltInput, DIGEST_BYTES, view);
    putU32(this.#saltInput, DIGEST_BYTES + 4, seqno);
    putU32(this.#saltInput, DIGEST_BYTES + 8, seqno / 2 ** 32);
    if (stamped.salt !== undefined) this.#saltInput.set(stamped.salt, SALT_INPUT_BYTES);
    this.#input = stamped.salt === undefined ? this.#unsaltedInput : this.#saltInput;
    let index = 0;
    const caller = this.#hide(index++, stamped.caller, salt);
    const maps: Commitment["maps"][number][] = [];
    for (const map of stamped.maps) {
      const changes: CommittedChange[] = [];
      for (const { key, value: content, previous } of map.changes) {
        const value = this.#hide(index++, content, salt);
        changes.push({ value, leaf: suite.sha256(changeBytes(previous, value.digest, key)) });
      }
      const root = this.#rootOf(changes);
      maps.push({ leaf: suite.sha256(mapBytes(map.previous, changes.length, root, bytesOfName(map.name))), changes });
    }
    const mapsRoot = this.#rootOf(maps);
    return { root: suite.sha256(headBytes(stamped.time, maps.length, caller.digest, mapsRoot)), caller, maps };
  }

  #rootOf(nodes: readonly { readonly leaf: Uint8Array }[]): Uint8Array {
    const leaves = nodes.map(({ leaf }) => leaf);
    return leaves.length === 0 ? NO_MAPS : rootOf(this.#join, leaves);
  }

  /**
   * One hash makes two salts. No input contains the padding of another, so extending a revealed
   * hash gives no other salt, and it does the work of an HMAC.
   * @param index - Counts from 0 in each transaction, without a gap.
   */
  #hide(index: number, content: Uint8Array | undefined, salt: Uint8Array = new Uint8Array(SALT_BYTES)): Hidden {
    if (index % 2 === 0) {
      putU32(this.#saltInput, DIGEST_BYTES + 12, index / 2);
      this.#salts = this.#suite.sha256(this.#input);
    }
    const offset = (index % 2) * SALT_BYTES;
    for (let at = 0; at < SALT_BYTES; at++) salt[at] = this.#salts[offset + at] ?? 0; // faster than `slice`
    return { salt, digest: this.#suite.sha256(hiddenBytes(salt, content)) };
  }
}
