/**
 * Verifies a ledger, and reads what a recovery needs in the same pass (docs/spec/attestation.md).
 * Somebody else may write the files meanwhile. So nothing comes from a second reading, or from the
 * entries after the last signature.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { fieldsOf, formatTxId, type Seqno, seqno, type TxId, type WriteSet } from "@sealane/wire";
import type { BackupContents } from "../backup/place.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { valueIn } from "../entry/order.js";
import { jsonIn } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { parseSnapshotName } from "../names.js";
import { SNAPSHOT_EVIDENCE_TABLE } from "../snapshot/snapshot-evidence.js";
import type { RootAt } from "../verify/contains.js";
import type { LedgerVerified, TableWatcher } from "../verify/verification.js";
import { verifiedEntries } from "../verify/verify-ledger.js";
import type { RecoveryRecords } from "./recover-secrets.js";
import {
  decodeHistoricalSecret,
  decodeRecoveryShares,
  HISTORICAL_SECRET_TABLE,
  RECOVERY_SHARES_TABLE,
} from "./recovery-records.js";
import { SignedRoots } from "./signed-roots.js";
import { SignedTables } from "./signed-tables.js";

export interface VerifyRecoveryOptions {
  readonly suite: CryptoSuite;
  /** PEM. The last signature must belong to this service. */
  readonly serviceCertificate: string;
  /** The public tables whose rows the caller needs. */
  readonly tables: readonly string[];
  /** The signature with which the recovered ledger ends. Default: the last one. */
  readonly until?: TxId | undefined;
}

export interface VerifiedRecovery extends Pick<LedgerVerified, "firstSeqno" | "serviceCertificates"> {
  /** The signature with which the recovered ledger ends, and the root that it signs. */
  readonly last: TxId;
  readonly root: Uint8Array;
  /** The rows of the tables there. */
  readonly rows: WriteSet;
  /** The last signature of the files. It is after `last` if a restore ends early. */
  readonly lastSigned: TxId;
  /** The newest signed shares. They open all secrets up to `lastSigned`. */
  readonly records: RecoveryRecords;
  /** The digests of the snapshots that the ledger records up to `last`, in hex. */
  readonly snapshotDigests: ReadonlySet<string>;
  /** Returns the first signature from this seqno on, unless it is after `last`. */
  signatureFrom(seqno: number): RootAt | undefined;
}

/**
 * @throws {LedgerError} what the verifier finds; `not-found` if the ledger lacks the signature;
 * `no-snapshot`, `no-shares`, `bad-recovery`. Also the errors of `verifyLedger`.
 */
export async function verifyRecovery(
  { ledger, snapshots }: BackupContents,
  { suite, serviceCertificate, tables, until }: VerifyRecoveryOptions,
): Promise<VerifiedRecovery> {
  const reading = new Reading(tables, until);
  const walk = verifiedEntries(ledger, { suite, snapshots, serviceCertificate, watcher: reading });
  let step = await walk.next();
  for (; step.done !== true; step = await walk.next()) reading.handleVerified(step.value.entry);
  if (!step.value.ok) throw new LedgerError(step.value.code, step.value.message);
  return reading.finish(step.value);
}

/** Nothing in it counts before the verifier has accepted the whole ledger. */
class Reading implements TableWatcher {
  readonly tables: readonly string[];
  readonly #until: TxId | undefined;
  readonly #shown: SignedTables;
  readonly #shares = new SignedTables([RECOVERY_SHARES_TABLE]);
  readonly #roots = new SignedRoots();
  /** The links between the secrets, and the evidence of snapshots, by their seqnos. */
  readonly #links = new Map<Seqno, Uint8Array>();
  readonly #evidence = new Map<Seqno, Uint8Array>();
  #end: Pick<VerifiedRecovery, "last" | "root"> | undefined;

  constructor(tables: readonly string[], until: TxId | undefined) {
    this.tables = [...tables, RECOVERY_SHARES_TABLE, HISTORICAL_SECRET_TABLE];
    this.#until = until;
    this.#shown = new SignedTables(tables);
  }

  handleSnapshot(rows: WriteSet, writtenAt?: ReadonlyMap<string, number>): void {
    for (const tables of [this.#shown, this.#shares]) {
      tables.handleChanges(rows);
      tables.handleSignature();
    }
    const link = valueIn(rows, HISTORICAL_SECRET_TABLE);
    const at = writtenAt?.get(HISTORICAL_SECRET_TABLE);
    if (link !== undefined && at !== undefined) this.#links.set(seqno(at), link);
  }

  /** The verifier skips the entries that the snapshot has already. */
  async handleEntry(at: Seqno, changes: WriteSet): Promise<void> {
    this.#shares.handleChanges(changes);
    if (this.#isKept(at)) this.#shown.handleChanges(changes);
  }

  handleVerified({ view, seqno: at, publicMaps, signature }: DecodedEntry): void {
    const link = valueIn(publicMaps, HISTORICAL_SECRET_TABLE);
    if (link !== undefined) this.#links.set(at, Uint8Array.from(link));
    const evidence = valueIn(publicMaps, SNAPSHOT_EVIDENCE_TABLE);
    if (evidence !== undefined) this.#evidence.set(at, Uint8Array.from(evidence));
    if (signature === undefined) return;
    this.#shares.handleSignature();
    if (!this.#isKept(at)) return;
    this.#shown.handleSignature();
    this.#roots.add(at, signature.root);
    this.#end = { last: { view, seqno: at }, root: Uint8Array.from(signature.root) };
  }

  finish(verified: LedgerVerified): VerifiedRecovery {
    const { lastSigned, base, firstSeqno, serviceCertificate = "", serviceCertificates: all } = verified;
    const end = this.#end;
    const wanted = this.#until ?? lastSigned;
    if (lastSigned === undefined || wanted === undefined) throw new LedgerError("not-found", "nothing is signed");
    if (end === undefined || formatTxId(end.last) !== formatTxId(wanted))
      throw new LedgerError("not-found", `the ledger lacks the signature ${formatTxId(wanted)}`);
    // A user can get a receipt for the digest of a false snapshot, but cannot write its evidence.
    if (base !== undefined && (parseSnapshotName(base.file)?.evidenceSeqno ?? Number.MAX_VALUE) > end.last.seqno)
      throw new LedgerError("no-snapshot", `the ledger ends before the entry that proves ${base.file}`);
    const evidence = [...this.#evidence].filter(([at]) => at < end.last.seqno);
    const roots = this.#roots;
    return {
      ...end,
      rows: this.#shown.rows,
      lastSigned,
      firstSeqno,
      // An unsigned entry may have named a later one.
      serviceCertificates: all.slice(0, all.indexOf(serviceCertificate) + 1),
      records: this.#records(lastSigned),
      snapshotDigests: new Set(evidence.map(([, value]) => String(fieldsOf(jsonIn(value)).hash))),
      signatureFrom: (first) => roots.from(first),
    };
  }

  #records(lastSigned: TxId): RecoveryRecords {
    const shares = valueIn(this.#shares.rows, RECOVERY_SHARES_TABLE);
    const links = [...this.#links].filter(([at]) => at < lastSigned.seqno).sort(([a], [b]) => a - b);
    if (shares === undefined || links.length === 0)
      throw new LedgerError("no-shares", "the ledger has no recovery shares: its members had no encryption keys");
    const historical = new Map(links.map(([at, link]) => [at, decodeHistoricalSecret(link)]));
    return { shares: decodeRecoveryShares(shares), historical };
  }

  #isKept(at: Seqno): boolean {
    return this.#until === undefined || at <= this.#until.seqno;
  }
}
