/**
 * Verifies a snapshot (docs/spec/ledger.md §10.3).
 *
 * Its receipt proves that the service committed a transaction that claims the snapshot's digest.
 * But an application may let its users choose claims. An attacker could then claim the digest of a
 * false snapshot. The attacker cannot make the GCM tag of the snapshot, so pass the ledger secrets
 * to check it. Without the secrets, check that the ledger contains the evidence transaction, as
 * `verifyLedger` does.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { ReceiptFacts } from "@sealane/verify/parts";
import { RECEIPT_BYTES_MAX, ReceiptError, suiteCrypto, verifyReceipt } from "@sealane/verify/parts";
import { equalBytes, type TxId } from "@sealane/wire";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { LedgerError } from "../errors.js";
import { SNAPSHOT_BYTES_MAX } from "../limits.js";
import type { SnapshotName } from "../names.js";
import { type DecodedSnapshot, readSnapshot, type SnapshotBytes, type TakeState } from "./decode-snapshot.js";
import { type LedgerBase, snapshotBase } from "./snapshot-base.js";

export interface VerifySnapshotOptions {
  readonly suite: CryptoSuite;
  /** Needed to check the GCM tag and to read private maps. */
  readonly secrets?: LedgerSecrets;
  /** Service certificates (PEM). The receipt must verify with one of them. */
  readonly serviceCertificates: readonly string[];
  /**
   * Receives the state while the snapshot is read. Drop that state if the snapshot does not verify.
   * Default: the result contains all of it.
   */
  readonly take?: TakeState;
}

export interface VerifiedSnapshot {
  readonly snapshot: DecodedSnapshot;
  /** Pass it to `Ledger` to continue from the snapshot. */
  readonly base: LedgerBase;
  readonly evidence: TxId;
  readonly receipt: ReceiptFacts;
}

/**
 * Reads a committed snapshot and verifies its receipt.
 * @param file - The whole file, in memory or readable piece by piece.
 * @throws {LedgerError} `bad-snapshot`, and the errors of `decodeSnapshot`.
 * @example
 * const { base } = await verifySnapshot(bytes, { suite, secrets, serviceCertificates: [pem] });
 * const ledger = new Ledger({ suite, secrets, base });
 */
export async function verifySnapshot(file: SnapshotBytes, options: VerifySnapshotOptions): Promise<VerifiedSnapshot> {
  const { suite, secrets, serviceCertificates, take } = options;
  const snapshot = await readSnapshot(suite, secrets, file, take);
  if (snapshot.receipt.length === 0)
    throw new LedgerError("bad-snapshot", `the snapshot at ${snapshot.seqno} has no receipt yet`);
  const receipt = await provenBy(snapshot.receipt, suite, serviceCertificates);
  const { claimsDigest, transactionId } = receipt;
  if (claimsDigest === undefined || transactionId === undefined || !equalBytes(claimsDigest, snapshot.digest))
    throw new LedgerError("bad-snapshot", `the receipt of the snapshot at ${snapshot.seqno} proves something else`);
  if (transactionId.seqno <= snapshot.seqno)
    throw new LedgerError("bad-snapshot", `the evidence transaction is older than the snapshot at ${snapshot.seqno}`);
  return { snapshot, base: snapshotBase(suite, snapshot), evidence: transactionId, receipt };
}

/** The largest snapshot file, with its receipt, in bytes. */
export const SNAPSHOT_FILE_BYTES_MAX = SNAPSHOT_BYTES_MAX + RECEIPT_BYTES_MAX;

/**
 * Like `verifySnapshot`, and also checks that the file has the right name.
 * @throws {LedgerError} the errors of `verifySnapshot`; `bad-snapshot` also for a wrong name.
 */
export async function verifySnapshotFile(
  { name, seqno, evidenceSeqno }: Pick<SnapshotName, "name" | "seqno" | "evidenceSeqno">,
  file: SnapshotBytes,
  options: VerifySnapshotOptions,
): Promise<VerifiedSnapshot> {
  const verified = await verifySnapshot(file, options);
  if (verified.snapshot.seqno !== seqno || verified.evidence.seqno !== evidenceSeqno)
    throw new LedgerError("bad-snapshot", `the contents of ${name} do not match its name`);
  return verified;
}

/**
 * Tries each certificate, because an earlier identity of the service may have signed an old
 * snapshot.
 */
async function provenBy(
  receipt: Uint8Array,
  suite: CryptoSuite,
  serviceCertificates: readonly string[],
): Promise<ReceiptFacts> {
  const crypto = suiteCrypto(suite);
  let last: ReceiptError | undefined;
  for (const serviceCertificate of serviceCertificates) {
    try {
      return await verifyReceipt(receipt, { crypto, serviceCertificate });
    } catch (error) {
      if (!(error instanceof ReceiptError)) throw error;
      last = error;
    }
  }
  const why = last?.message ?? "no service certificate is known";
  throw new LedgerError("bad-snapshot", `the receipt does not verify: ${why}`, { cause: last });
}

/** Pass this as `take` to check a snapshot without keeping its state. */
export function takeNothing(): undefined {}
