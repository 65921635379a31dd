/**
 * Recovers the ledger secrets from a ledger and enough shares of its members (docs/spec/ledger.md
 * §11.2). No node is needed. The shares give the key that encrypts the latest secret, and each
 * secret decrypts the one before it.
 *
 * Only records that a signature covers are used. `verifyLedger` checks that the right service
 * signed them. Decoding an entry checks that the secrets are right.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type Seqno, seqno } from "@sealane/wire";
import { entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import { holding, type LedgerSource } from "../chunks/ledger-source.js";
import { decodeEntry } from "../entry/decode-entry.js";
import type { LedgerSecret } from "../entry/ledger-secrets.js";
import { valueIn } from "../entry/order.js";
import { LedgerError } from "../errors.js";
import { readSnapshot } from "../snapshot/decode-snapshot.js";
import { committedSnapshots } from "../snapshot/snapshot-name.js";
import {
  decodeHistoricalSecret,
  decodeRecoveryShares,
  HISTORICAL_SECRET_TABLE,
  type HistoricalSecret,
  RECOVERY_SHARES_TABLE,
  type RecoveryShares,
} from "./recovery-records.js";
import { unwrapSecret, wrappingKey } from "./secret-wrapping.js";
import { combineShares } from "./shamir.js";

/** The most records of one ledger. Each rotation of the secret adds one. */
const RECORDS_MAX = 65_536;

/** The recovery records of a ledger. */
export interface RecoveryRecords {
  /** The newest shares. */
  readonly shares: RecoveryShares;
  /** By the seqno of the record, ascending. The last one belongs to the latest secret. */
  readonly historical: ReadonlyMap<Seqno, HistoricalSecret>;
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
 * Reads the recovery records.
 * @param snapshots - The snapshots beside the ledger. If it does not start with entry 1, one of
 * them has the newest records from before.
 * @throws {LedgerError} `no-shares`, `bad-recovery`, and the errors of `entriesFrom`,
 * `decodeEntry` and `readSnapshot`.
 */
export async function readRecovery(
  source: LedgerSource,
  suite: CryptoSuite,
  snapshots?: LedgerSource,
): Promise<RecoveryRecords> {
  const start = orderChunks(await source.files())[0]?.first ?? 1;
  const earlier = start === 1 ? undefined : await holding(snapshots, (held) => recordsBefore(start, held, suite));
  const historical = new Map<Seqno, HistoricalSecret>(earlier?.historical);
  /** Records that no signature covers yet. A view change may remove them. */
  let unsigned: { at: Seqno; shares: RecoveryShares | undefined; link: HistoricalSecret | undefined }[] = [];
  let shares = earlier?.shares;
  for await (const { bytes } of entriesFrom(source, 1)) {
    const { seqno: at, publicMaps, isSignature } = decodeEntry(suite, undefined, bytes);
    const sharesValue = valueIn(publicMaps, RECOVERY_SHARES_TABLE);
    const linkValue = valueIn(publicMaps, HISTORICAL_SECRET_TABLE);
    if (sharesValue !== undefined || linkValue !== undefined) {
      const shares = sharesValue && decodeRecoveryShares(sharesValue);
      unsigned.push({ at, shares, link: linkValue && decodeHistoricalSecret(linkValue) });
    }
    if (unsigned.length + historical.size > RECORDS_MAX)
      throw new LedgerError("too-large", `the ledger has more than ${RECORDS_MAX} recovery records`);
    if (!isSignature) continue;
    for (const record of unsigned) {
      shares = record.shares ?? shares;
      if (record.link !== undefined) historical.set(record.at, record.link);
    }
    unsigned = [];
  }
  if (shares === undefined || historical.size === 0)
    throw new LedgerError("no-shares", "the ledger has no recovery shares: its members had no encryption keys");
  return { shares, historical };
}

/** Finds the newest records in the snapshot that replaces the entries before `start`. */
async function recordsBefore(
  start: number,
  snapshots: LedgerSource | undefined,
  suite: CryptoSuite,
): Promise<RecoveryRecords | undefined> {
  const oldest = (await committedSnapshots(snapshots)).find((snapshot) => snapshot.seqno >= start - 1);
  if (oldest === undefined) return undefined;
  const values = new Map<string, { readonly at: number; readonly value: Uint8Array }>();
  await readSnapshot(suite, undefined, oldest.file, ({ name }) => {
    if (name !== RECOVERY_SHARES_TABLE && name !== HISTORICAL_SECRET_TABLE) return undefined;
    return ({ writtenAt: at, value }) => void values.set(name, { at, value: value.slice() });
  });
  const shares = values.get(RECOVERY_SHARES_TABLE);
  const link = values.get(HISTORICAL_SECRET_TABLE);
  if (shares === undefined || link === undefined) return undefined;
  return {
    shares: decodeRecoveryShares(shares.value),
    historical: new Map([[seqno(link.at), decodeHistoricalSecret(link.value)]]),
  };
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
  for (let [at, record] = last; record.previous !== undefined; ) {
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
