/**
 * Finds the records in a ledger from which its secrets are recovered (docs/spec/ledger.md §11.2).
 * Only records that a signature covers are used. `verifyLedger` checks that the right service
 * signed them.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { fieldsOf, type Seqno, seqno, WireError } from "@sealane/wire";
import { entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import { holding, type LedgerSource } from "../chunks/ledger-source.js";
import { decodeEntry } from "../entry/decode-entry.js";
import { valueIn } from "../entry/order.js";
import { jsonIn, SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { readSnapshot } from "../snapshot/decode-snapshot.js";
import { committedSnapshots } from "../snapshot/snapshot-file.js";
import type { RecoveryRecords } from "./recover-secrets.js";
import {
  decodeHistoricalSecret,
  decodeRecoveryShares,
  HISTORICAL_SECRET_TABLE,
  type HistoricalSecret,
  RECOVERY_SHARES_TABLE,
  type RecoveryShares,
} from "./recovery-records.js";

/** The most records of one ledger. Each rotation of the secret adds one. */
const RECORDS_MAX = 65_536;

/**
 * Reads the recovery records.
 * @param snapshots - The snapshots beside the ledger. If it does not start with entry 1, one of
 * them has the newest records from before.
 * @param onDamage - If given, an unreadable entry after the first records ends the search, and is
 * no error. Secrets that were made after it are then missing.
 * @throws {LedgerError} `no-shares`, `bad-recovery`, and the errors of `entriesFrom`,
 * `decodeEntry` and `readSnapshot`.
 */
export async function readRecovery(
  source: LedgerSource,
  suite: CryptoSuite,
  snapshots?: LedgerSource,
  onDamage?: (entry: number, error: Error) => void,
): Promise<RecoveryRecords> {
  const start = orderChunks(await source.files())[0]?.first ?? 1;
  const earlier = start === 1 ? undefined : await holding(snapshots, (held) => recordsBefore(start, held, suite));
  const historical = new Map<Seqno, HistoricalSecret>(earlier?.historical);
  /** Records that no signature covers yet. A view change may remove them. */
  let unsigned: { at: Seqno; shares: RecoveryShares | undefined; link: HistoricalSecret | undefined }[] = [];
  let shares = earlier?.shares;
  const services = [...(earlier?.services ?? [])];
  let next = start;
  try {
    for await (const { bytes } of entriesFrom(source, 1)) {
      const { seqno: at, publicMaps, isSignature } = decodeEntry(suite, undefined, bytes);
      const sharesValue = valueIn(publicMaps, RECOVERY_SHARES_TABLE);
      const linkValue = valueIn(publicMaps, HISTORICAL_SECRET_TABLE);
      services.push(...certificateIn(valueIn(publicMaps, SERVICE_INFO_TABLE)));
      if (sharesValue !== undefined || linkValue !== undefined) {
        const shares = sharesValue && decodeRecoveryShares(sharesValue);
        unsigned.push({ at, shares, link: linkValue && decodeHistoricalSecret(linkValue) });
      }
      if (unsigned.length + historical.size + services.length > RECORDS_MAX)
        throw new LedgerError("too-large", `the ledger has more than ${RECORDS_MAX} recovery records`);
      next += 1;
      if (!isSignature) continue;
      for (const record of unsigned) {
        shares = record.shares ?? shares;
        if (record.link !== undefined) historical.set(record.at, record.link);
      }
      unsigned = [];
    }
  } catch (error) {
    const isDamage = error instanceof LedgerError || error instanceof WireError;
    if (!isDamage || onDamage === undefined || shares === undefined) throw error;
    onDamage(next, error);
  }
  if (shares === undefined || historical.size === 0) {
    const isCut = next === start || (start > 1 && earlier === undefined);
    const why = isCut ? "the files with its first entries are missing" : "its members had no encryption keys";
    throw new LedgerError("no-shares", `the ledger has no recovery shares: ${why}`);
  }
  return { shares, historical, services };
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
    if (![RECOVERY_SHARES_TABLE, HISTORICAL_SECRET_TABLE, SERVICE_INFO_TABLE].includes(name)) return undefined;
    return ({ writtenAt: at, value }) => void values.set(name, { at, value: value.slice() });
  });
  const shares = values.get(RECOVERY_SHARES_TABLE);
  const link = values.get(HISTORICAL_SECRET_TABLE);
  if (shares === undefined || link === undefined) return undefined;
  return {
    shares: decodeRecoveryShares(shares.value),
    historical: new Map([[seqno(link.at), decodeHistoricalSecret(link.value)]]),
    services: certificateIn(values.get(SERVICE_INFO_TABLE)?.value),
  };
}

function certificateIn(serviceInfo: Uint8Array | undefined): string[] {
  const { cert } = fieldsOf(serviceInfo && jsonIn(serviceInfo));
  return typeof cert === "string" ? [cert] : [];
}
