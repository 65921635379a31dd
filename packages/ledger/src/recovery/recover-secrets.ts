/**
 * Recovers the ledger secrets from a ledger and enough shares of its members (docs/spec/ledger.md
 * §11.2). No node is needed. The shares give the key that encrypts the latest secret, and each
 * secret decrypts the one before it. Decoding an entry checks that the secrets are right.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type Seqno, seqno } from "@sealane/wire";
import type { LedgerSecret } from "../entry/ledger-secrets.js";
import { LedgerError } from "../errors.js";
import type { HistoricalSecret, RecoveryShares } from "./recovery-records.js";
import { unwrapSecret, wrappingKey } from "./secret-wrapping.js";
import { combineShares } from "./shamir.js";

/** The recovery records of a ledger. */
export interface RecoveryRecords {
  /** The newest shares. */
  readonly shares: RecoveryShares;
  /** By the seqno of the record, ascending. The last one belongs to the latest secret. */
  readonly historical: ReadonlyMap<Seqno, HistoricalSecret>;
  /** The service certificates (PEM) that the entries name, in order. Nothing has verified them. */
  readonly services?: readonly string[];
}

export interface RecoveredSecrets {
  /** Ascending. */
  readonly secrets: readonly LedgerSecret[];
  /**
   * Set if older secrets cannot be recovered, because the ledger does not contain their records any
   * more. Entries before this seqno cannot be decrypted.
   */
  readonly openFrom?: Seqno;
}

/**
 * @param shares - The newest shares, decrypted by their members. 44 bytes each.
 * @throws {LedgerError} `bad-share` if the shares do not decrypt the latest secret; `bad-recovery`
 * if a record does not decrypt the secret before it.
 * @example
 * const records = await readRecovery(ledgerDirectory("data/ledger"), suite);
 * const { encryptedShares } = records.shares;
 * const shares = keys.map(([id, key]) => wrapping.unwrap(key, encryptedShares.get(id)));
 * const { secrets } = recoverSecrets(suite, records, shares);
 */
export function recoverSecrets(
  suite: CryptoSuite,
  records: RecoveryRecords,
  shares: readonly Uint8Array[],
): RecoveredSecrets {
  const secret = combineShares(shares);
  const wrapper = wrappingKey(suite, secret);
  const key = unwrapSecret(suite, wrapper, records.shares.wrapped);
  suite.wipe(secret);
  suite.wipe(wrapper);
  if (key === undefined) {
    const given = shares.length === 1 ? "the share does" : `the ${shares.length} shares do`;
    throw new LedgerError(
      "bad-share",
      `${given} not decrypt the ledger secret: there are too few, or they belong to another ledger`,
    );
  }
  return olderSecrets(suite, records.historical, key);
}

/**
 * Decrypts the older secrets, from the latest one backwards. Two records can name the same older
 * secret if only the shares were renewed between them.
 * @throws {LedgerError} `bad-recovery`.
 */
export function olderSecrets(
  suite: CryptoSuite,
  historical: ReadonlyMap<Seqno, HistoricalSecret>,
  latest: Uint8Array,
): RecoveredSecrets {
  const [last] = [...historical].slice(-1);
  if (last === undefined) throw new LedgerError("no-shares", "the ledger has no record of its secrets");
  const startOf = (at: Seqno, { next }: HistoricalSecret): Seqno => next ?? seqno(at + 1);
  const secrets = new Map([[startOf(...last), latest]]);
  for (let [at, record] = last; record.previous !== undefined;) {
    const { encrypted, from, stored } = record.previous;
    const start = startOf(at, record);
    const own = secrets.get(start);
    const key = own === undefined ? undefined : unwrapSecret(suite, own, encrypted);
    // Each record must point to an earlier entry, so this loop ends even for false records.
    if (key === undefined || from >= start || (stored !== undefined && stored >= at))
      throw new LedgerError("bad-recovery", `the record in entry ${at} does not lead to the secret before it`);
    secrets.set(from, key);
    const before = stored === undefined ? undefined : historical.get(stored);
    // Stop at the first secret, or at the oldest record that the ledger still has.
    if (stored === undefined || before === undefined) break;
    [at, record] = [stored, before];
  }
  const ascending = [...secrets].map(([from, key]) => ({ from, key })).sort((a, b) => a.from - b.from);
  const openFrom = ascending[0]?.from ?? seqno(1);
  return openFrom === 1 ? { secrets: ascending } : { secrets: ascending, openFrom };
}
