/**
 * Holds the keys that encrypt entries, and derives the commit evidence from them
 * (docs/spec/ledger.md §4 and §5).
 */
import type { AeadKey, CryptoSuite } from "@sealane/crypto";
import { type Seqno, seqno, type TxId, type WriteSet } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { EvidenceMaker } from "./commit-evidence.js";
import { Committer } from "./committer.js";
import { EntryCiphers, type Sealing } from "./sealing.js";
import { keptCommitment, readStamp, type Written } from "./stamp.js";

const SECRET_BYTES = 32;

/** A key, and the seqno of the first entry that it encrypts. */
export interface LedgerSecret {
  readonly from: Seqno;
  /** 32 bytes. */
  readonly key: Uint8Array;
}

/** The objects that are made from one secret with one crypto suite. */
interface SecretKeys {
  readonly aead: AeadKey;
  /** @internal */
  readonly ciphers: EntryCiphers;
  readonly evidence: EvidenceMaker;
  readonly committer: Committer;
}

interface Held {
  readonly secret: LedgerSecret;
  derived?: { readonly suite: CryptoSuite; readonly keys: SecretKeys };
}

/**
 * The ledger secrets of a node. The transactions that create or remove a secret also change this
 * list. No key can be printed or serialised by accident: only `list()` returns keys.
 * @example
 * const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
 */
export class LedgerSecrets {
  // Invariant: not empty, strictly ascending by `from`.
  #secrets: readonly Held[];

  /**
   * @param secrets - At least one, in any order. Keys are copied.
   * @throws {RangeError} if the list is empty, a key has not 32 bytes, or two secrets start at the
   * same seqno.
   */
  constructor(secrets: readonly LedgerSecret[]) {
    if (secrets.length === 0) throw new RangeError("a ledger needs at least one secret");
    for (const { key } of secrets) {
      if (key.length !== SECRET_BYTES)
        throw new RangeError(`a ledger secret has ${SECRET_BYTES} bytes, not ${key.length}`);
    }
    if (new Set(secrets.map(({ from }) => from)).size !== secrets.length) {
      throw new RangeError("two ledger secrets start at the same seqno");
    }
    this.#secrets = secrets
      .map(({ from, key }) => ({ secret: { from, key: key.slice() } }))
      .sort((a, b) => a.secret.from - b.secret.from);
  }

  /**
   * Finds the secret for an entry: the last one that starts at or before `seqno`.
   * @throws {LedgerError} `no-secret` if the first secret starts later.
   */
  keyFor(seqno: Seqno): LedgerSecret {
    return this.#find(seqno).secret;
  }

  /**
   * Returns the cipher and the evidence maker for an entry. They are created once per secret.
   * @throws {LedgerError} `no-secret`.
   */
  keysFor(suite: CryptoSuite, seqno: Seqno): SecretKeys {
    const found = this.#find(seqno);
    if (found.derived?.suite !== suite) {
      const { key } = found.secret;
      const aead = suite.aead(key);
      const keys = {
        aead,
        ciphers: new EntryCiphers(suite, key, aead),
        evidence: new EvidenceMaker(suite, key),
        committer: new Committer(suite, key),
      };
      found.derived = { suite, keys };
    }
    return found.derived.keys;
  }

  /** The seqno where the latest secret starts. */
  get lastFrom(): Seqno {
    return this.#secrets.at(-1)?.secret.from ?? seqno(0);
  }

  has(from: Seqno): boolean {
    return this.#secrets.some(({ secret }) => secret.from === from);
  }

  /**
   * Adds a secret. The key is copied.
   * @throws {RangeError} for the reasons of the constructor. Nothing changes then.
   */
  add(secret: LedgerSecret): void {
    if (this.has(secret.from)) throw new RangeError("two ledger secrets start at the same seqno");
    const added = new LedgerSecrets([secret]).#secrets;
    this.#secrets = [...this.#secrets, ...added].sort((a, b) => a.secret.from - b.secret.from);
  }

  /**
   * Removes the secret that starts at `from`.
   * @throws {RangeError} if there is no such secret, or no other.
   */
  remove(from: Seqno): void {
    const left = this.#secrets.filter(({ secret }) => secret.from !== from);
    if (left.length === 0 || left.length === this.#secrets.length) {
      throw new RangeError(`no ledger secret that starts at ${from} can be removed`);
    }
    this.#secrets = left;
  }

  /** Returns an independent copy. */
  copy(): LedgerSecrets {
    const copy = new LedgerSecrets(this.list());
    copy.#secrets = this.#secrets; // safe, because this array never changes
    return copy;
  }

  /**
   * Returns all secrets, ascending, for a node that joins. The keys are copies. Wipe them after
   * use.
   */
  list(): LedgerSecret[] {
    return this.#secrets.map(({ secret }) => ({ from: secret.from, key: secret.key.slice() }));
  }

  #find(seqno: Seqno): Held {
    const found = this.#secrets.findLast(({ secret }) => secret.from <= seqno);
    if (found === undefined) throw new LedgerError("no-secret", `no ledger secret applies at seqno ${seqno}`);
    return found;
  }
}

/**
 * Makes the commit evidence of a transaction (docs/spec/ledger.md §5). Nobody can make this text
 * without the ledger secret. The service reveals the text once the transaction is committed.
 * @param entry - The decoded entry. Its id is enough only for an entry as CCF writes it.
 * @returns `ce:<view>.<seqno>:<64 hex digits>`.
 * @throws {LedgerError} `no-secret`.
 */
export function commitEvidence(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  entry: TxId & { readonly writeSet?: WriteSet; readonly sealing?: Sealing },
): string {
  const { view, seqno, writeSet = [], sealing = 1 } = entry;
  const { evidence, committer } = secrets.keysFor(suite, seqno);
  return evidence.text(entry, commitmentOf(committer, { view, seqno, writeSet }, sealing));
}

/** @returns undefined if the commit evidence follows from the id alone. */
export function commitmentOf(committer: Committer, entry: Written, sealing: Sealing): Uint8Array | undefined {
  if (sealing === 3) return committer.evidenceOf(entry);
  const kept = keptCommitment(entry.writeSet);
  if (kept !== undefined) return kept;
  const stamped = readStamp(entry);
  return stamped && committer.commit(entry, stamped);
}
