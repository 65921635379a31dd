/**
 * Computes figures for each entry of a ledger and for the whole ledger. Every correct reader must
 * find the same figures. This also verifies the ledger, so a bad ledger gets no figures.
 */
import { type LedgerSource, type VerifyOptions, verifiedEntries } from "@sealane/ledger";
import { parseSnapshotName, verifySnapshotFile } from "@sealane/ledger/snapshot";
import { formatTxId, hex } from "@sealane/wire";
import { type SnapshotFigures, snapshotFigures } from "./snapshot-figures.js";
import { type FileFigures, fileDigest, type SignatureFigures, Tally } from "./tally.js";
import { type TransactionFigures, transactionFigures } from "./transaction-figures.js";

/** The names are those of `expected.json`, which CCF's tools wrote. */
export interface LedgerFigures {
  readonly files: readonly FileFigures[];
  readonly total_bytes: number;
  readonly transactions: number;
  /** Last seqno of the committed chunks. */
  readonly committed_transactions: number;
  readonly entry_types: Readonly<Record<string, number>>;
  readonly transactions_with_private_writes: number;
  readonly views: readonly { readonly view: number; readonly first_seqno: number }[];
  readonly signatures: number;
  readonly cose_signatures: number;
  /** Null in a ledger without signatures. */
  readonly last_verified: string | null;
  readonly root_after_all: string;
  readonly distinct_public_tables: number;
  readonly public_state_entries: number;
  readonly public_state_digest: string;
  readonly distinct_private_tables: readonly string[];
  readonly private_state_entries: number;
  readonly private_state_digest: string;
  readonly public_state: Readonly<Record<string, number>>;
  readonly service_identities: number;
  readonly signature_roots: readonly SignatureFigures[];
  /** Ascending by name. */
  readonly snapshots: readonly SnapshotFigures[];
}

/**
 * Reads a ledger that starts with entry 1 and has not been archived.
 * @param services - PEM certificates of all identities the service has had.
 * @throws {Error} when the ledger does not verify; the message names the entry.
 */
export async function ledgerFigures(
  source: LedgerSource,
  options: Required<Pick<VerifyOptions, "suite" | "secrets">> & Pick<VerifyOptions, "snapshots">,
  services: readonly string[],
): Promise<{ readonly transactions: readonly TransactionFigures[]; readonly figures: LedgerFigures }> {
  const { suite, secrets, snapshots } = options;
  const tally = new Tally();
  const transactions: TransactionFigures[] = [];
  const entries = verifiedEntries(source, options);
  let step = await entries.next();
  for (; step.done !== true; step = await entries.next()) {
    tally.add(step.value);
    transactions.push(transactionFigures(suite, secrets, step.value));
  }
  const result = step.value;
  if (!result.ok) throw new Error(`${result.at.file}: entry ${result.at.seqno}: ${result.code}: ${result.message}`);

  const files = await tally.files(suite, source);
  const snapshotsFound: SnapshotFigures[] = [];
  for (const file of (await snapshots?.files()) ?? []) {
    const name = parseSnapshotName(file.name);
    if (name?.committed !== true) continue;
    const verified = await verifySnapshotFile(name, file, { suite, secrets, serviceCertificates: services });
    snapshotsFound.push(snapshotFigures(file, await fileDigest(suite, file), verified));
  }
  const { publicState, privateState } = tally;
  const figures: LedgerFigures = {
    files,
    total_bytes: files.reduce((sum, { size }) => sum + size, 0),
    transactions: result.entries,
    committed_transactions: files.findLast(({ committed }) => committed)?.last_seqno ?? 0,
    entry_types: tally.entryTypes,
    transactions_with_private_writes: tally.withPrivateWrites,
    views: tally.views,
    signatures: result.signatures,
    cose_signatures: tally.signatures.filter(({ cose }) => cose).length,
    last_verified: result.lastSigned === undefined ? null : formatTxId(result.lastSigned),
    root_after_all: hex(result.root),
    distinct_public_tables: publicState.names.length,
    public_state_entries: publicState.entries,
    public_state_digest: hex(publicState.digest(suite)),
    distinct_private_tables: privateState.names,
    private_state_entries: privateState.entries,
    private_state_digest: hex(privateState.digest(suite)),
    public_state: publicState.sizes,
    service_identities: result.serviceIdentities,
    signature_roots: tally.signatures,
    snapshots: snapshotsFound.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  };
  return { transactions, figures };
}
