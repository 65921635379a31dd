/**
 * Checks the snapshots beside a ledger against the ledger (docs/spec/ledger.md §10.3). The receipt
 * of a snapshot must verify, its leaf must be the ledger's leaf at that seqno, and the evidence
 * transaction in the ledger must name it. While the verifier reads the ledger, this class keeps
 * only these few values. It reads the snapshots one at a time.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, fieldsOf } from "@sealane/wire";
import type { LedgerSource } from "../chunks/ledger-source.js";
import type { FollowedEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { valueIn } from "../entry/order.js";
import { jsonIn, SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { readSnapshot, type TakeState } from "../snapshot/decode-snapshot.js";
import type { SnapshotMap } from "../snapshot/layout.js";
import { isEvidenceOf, SNAPSHOT_EVIDENCE_TABLE } from "../snapshot/snapshot-evidence.js";
import { committedSnapshots, type SnapshotFile } from "../snapshot/snapshot-file.js";
import { takeNothing, type VerifiedSnapshot, verifySnapshotFile } from "../snapshot/verify-snapshot.js";

interface AuditOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  /** The certificate (PEM) of a service that the caller trusts. */
  readonly serviceCertificate?: string;
}

export class SnapshotAudit {
  readonly #options: AuditOptions;
  /** Committed snapshots, oldest first. Others have no receipt yet and prove nothing. */
  files: readonly SnapshotFile[] = [];
  #leafWanted: ReadonlySet<number> = new Set();
  #evidenceWanted: ReadonlySet<number> = new Set();
  readonly #leaves = new Map<number, Uint8Array>();
  readonly #evidence = new Map<number, Uint8Array | undefined>();

  constructor(options: AuditOptions) {
    this.#options = options;
  }

  /** Finds the snapshots. Call it before the first entry. */
  async list(source: LedgerSource): Promise<void> {
    this.files = await committedSnapshots(source);
    this.#leafWanted = new Set(this.files.map(({ seqno }) => seqno));
    this.#evidenceWanted = new Set(this.files.map(({ evidenceSeqno }) => evidenceSeqno));
  }

  /** Keeps what `check` needs from this entry. */
  observe({ seqno, leaf, publicMaps }: FollowedEntry): void {
    if (this.#leafWanted.has(seqno)) this.#leaves.set(seqno, leaf.slice());
    // Copy it, because the memory of the entry will be overwritten.
    if (this.#evidenceWanted.has(seqno))
      this.#evidence.set(seqno, valueIn(publicMaps, SNAPSHOT_EVIDENCE_TABLE)?.slice());
  }

  /**
   * Reads and checks one snapshot.
   * @param services - The certificates (PEM) of all service identities in the ledger.
   * @throws {LedgerError} `bad-snapshot`, and the errors of `verifySnapshot`.
   */
  async check(
    snapshotFile: SnapshotFile,
    services: readonly string[],
    take: TakeState = takeNothing,
  ): Promise<VerifiedSnapshot> {
    const { suite, secrets, serviceCertificate } = this.#options;
    const verified = await verifySnapshotFile(snapshotFile, snapshotFile.file, {
      suite,
      take,
      ...(secrets === undefined ? {} : { secrets }),
      serviceCertificates: [...services, ...(serviceCertificate === undefined ? [] : [serviceCertificate])],
    });
    this.compare(snapshotFile, verified);
    return verified;
  }

  /** Compares a snapshot with the entries so far. @throws {LedgerError} `bad-snapshot`. */
  compare({ name, seqno, evidenceSeqno }: SnapshotFile, { snapshot }: VerifiedSnapshot): void {
    const leaf = this.#leaves.get(seqno);
    if (leaf !== undefined && !equalBytes(leaf, snapshot.leaf))
      throw new LedgerError("bad-snapshot", `${name} does not belong to this ledger: entry ${seqno} has another leaf`);
    if (this.#evidence.has(evidenceSeqno) && !isEvidenceOf(this.#evidence.get(evidenceSeqno), snapshot))
      throw new LedgerError("bad-snapshot", `entry ${evidenceSeqno} does not name ${name} as its snapshot`);
  }

  /**
   * Checks the snapshot that replaces the missing first entries of a ledger. Its receipt must
   * verify with the service certificate in its own state, or with the one that the caller trusts.
   * @throws {LedgerError} the errors of `check`.
   */
  async checkBase(base: SnapshotFile, take?: TakeState): Promise<VerifiedSnapshot> {
    const { publicMaps } = await readSnapshot(this.#options.suite, undefined, base.file, takeNothing);
    const own = serviceCertificateIn(publicMaps);
    return this.check(base, own === undefined ? [] : [own], take);
  }
}

/** Finds the current service certificate (PEM) in the state of a snapshot. */
export function serviceCertificateIn(maps: readonly SnapshotMap[]): string | undefined {
  const value = maps.find(({ name }) => name === SERVICE_INFO_TABLE)?.entries[0]?.value;
  const { cert } = fieldsOf(value && jsonIn(value));
  return typeof cert === "string" ? cert : undefined;
}
