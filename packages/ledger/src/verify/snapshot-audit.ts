/**
 * Checks the snapshots beside a ledger against the ledger (docs/spec/ledger.md §10.3). The receipt
 * of a snapshot must verify, its leaf must be the ledger's leaf at that seqno, and the evidence
 * transaction in the ledger must name it. While the verifier reads the ledger, this class keeps
 * only these few values. It reads the snapshots one at a time.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, fromUtf8, WireError } from "@sealane/wire";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import type { FollowedEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { readSnapshot, type TakeState } from "../snapshot/decode-snapshot.js";
import type { SnapshotMap } from "../snapshot/layout.js";
import { isEvidenceOf } from "../snapshot/snapshot-evidence.js";
import { parseSnapshotName, type SnapshotName } from "../snapshot/snapshot-name.js";
import { takeNothing, type VerifiedSnapshot, verifySnapshotFile } from "../snapshot/verify-snapshot.js";

export interface SnapshotFile extends SnapshotName {
  readonly file: LedgerFile;
}

interface AuditOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  /** The certificate (PEM) of a service that the caller trusts. */
  readonly serviceCertificate?: string;
}

export class SnapshotAudit {
  readonly #options: AuditOptions;
  /** Committed snapshots, oldest first. Others have no receipt yet and prove nothing. */
  readonly files: readonly SnapshotFile[];
  readonly #leafWanted: ReadonlySet<number>;
  readonly #evidenceWanted: ReadonlySet<number>;
  readonly #leaves = new Map<number, Uint8Array>();
  readonly #evidence = new Map<number, FollowedEntry["publicMaps"]>();

  private constructor(options: AuditOptions, files: readonly SnapshotFile[]) {
    this.#options = options;
    this.files = files;
    this.#leafWanted = new Set(files.map(({ seqno }) => seqno));
    this.#evidenceWanted = new Set(files.map(({ evidenceSeqno }) => evidenceSeqno));
  }

  static async of(source: LedgerSource | undefined, options: AuditOptions): Promise<SnapshotAudit> {
    const files: SnapshotFile[] = [];
    for (const file of (await source?.files()) ?? []) {
      const name = parseSnapshotName(file.name);
      if (name?.committed === true) files.push({ ...name, file });
    }
    return new SnapshotAudit(
      options,
      files.sort((a, b) => a.seqno - b.seqno),
    );
  }

  /** Keeps what `check` needs from this entry. */
  observe({ seqno, leaf, publicMaps }: FollowedEntry): void {
    if (this.#leafWanted.has(seqno)) this.#leaves.set(seqno, leaf.slice());
    if (!this.#evidenceWanted.has(seqno)) return;
    // Copy them, because the memory of the entry will be overwritten.
    const copied = publicMaps.map(({ name, writes }) => ({
      name,
      writes: writes.map(([key, value]) => [key.slice(), value.slice()] as const),
      removes: [],
    }));
    this.#evidence.set(seqno, copied);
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
    const { file, name, seqno, evidenceSeqno } = snapshotFile;
    const verified = await verifySnapshotFile(snapshotFile, file, {
      suite,
      take,
      ...(secrets === undefined ? {} : { secrets }),
      serviceCertificates: [...services, ...(serviceCertificate === undefined ? [] : [serviceCertificate])],
    });
    const { snapshot } = verified;
    const leaf = this.#leaves.get(seqno);
    if (leaf !== undefined && !equalBytes(leaf, snapshot.leaf))
      throw new LedgerError("bad-snapshot", `${name} does not belong to this ledger: entry ${seqno} has another leaf`);
    const evidenceMaps = this.#evidence.get(evidenceSeqno);
    if (evidenceMaps !== undefined && !isEvidenceOf(evidenceMaps, snapshot))
      throw new LedgerError("bad-snapshot", `entry ${evidenceSeqno} does not name ${name} as its snapshot`);
    return verified;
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
  if (value === undefined) return undefined;
  try {
    const { cert } = JSON.parse(fromUtf8(value)) ?? {};
    return typeof cert === "string" ? cert : undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof WireError)) throw error;
    return undefined;
  }
}
