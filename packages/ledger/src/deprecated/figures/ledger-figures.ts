/**
 * Computes figures for each entry of a ledger and for the whole ledger. Every correct reader must
 * find the same figures. This also verifies the ledger, so a bad ledger gets no figures.
 */

import { formatTxId, hex } from "@sealane/wire";
import type { LedgerFile, LedgerSource } from "../../chunks/ledger-source.js";
import type { LedgerRefused, VerifyOptions } from "../../verify/verification.js";
import { verifiedEntries } from "../../verify/verify-ledger.js";
import { hashFile } from "../file-digest.js";
import { streamsOf } from "../streams.js";
import { type SnapshotFigures, snapshotFigures } from "./snapshot-figures.js";
import { type FileFigures, type SignatureFigures, Tally } from "./tally.js";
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
  /** These three are null without the secrets. */
  readonly distinct_private_tables: readonly string[] | null;
  readonly private_state_entries: number | null;
  readonly private_state_digest: string | null;
  readonly public_state: Readonly<Record<string, number>>;
  readonly service_identities: number;
  readonly signature_roots: readonly SignatureFigures[];
  /** Ascending by name. */
  readonly snapshots: readonly SnapshotFigures[];
  /** The snapshot that replaces the first entries, if they were archived. */
  readonly base?: { readonly seqno: number; readonly file: string };
}

export interface FiguresOptions extends VerifyOptions {
  /** Computes the SHA-256 of a file. Default: with the suite. */
  readonly digestOf?: (file: LedgerFile) => Promise<Uint8Array>;
}

export type FiguresResult = { readonly ok: true; readonly figures: LedgerFigures } | LedgerRefused;

/**
 * Yields the figures of each transaction, and returns those of the whole ledger. It keeps the whole
 * state in memory.
 * @throws The errors of `verifyLedger`.
 */
export async function* ledgerFigures(
  source: LedgerSource,
  options: FiguresOptions,
): AsyncGenerator<TransactionFigures, FiguresResult, undefined> {
  const { suite, secrets, digestOf = (file) => hashFile(streamsOf(suite).sha256Stream(), file) } = options;
  const tally = new Tally();
  const snapshotsFound: SnapshotFigures[] = [];
  const entries = verifiedEntries(source, options, {
    onBase: ({ snapshot }) => tally.install(snapshot),
    onSnapshot: (name, bytes, verified) =>
      snapshotsFound.push(snapshotFigures({ name, size: bytes.length }, suite.sha256(bytes), verified)),
  });
  let step = await entries.next();
  for (; step.done !== true; step = await entries.next()) {
    tally.add(step.value);
    yield transactionFigures(suite, secrets, step.value);
  }
  const result = step.value;
  if (!result.ok) return result;

  const files = await tally.files(source, digestOf);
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
    distinct_private_tables: secrets === undefined ? null : privateState.names,
    private_state_entries: secrets === undefined ? null : privateState.entries,
    private_state_digest: secrets === undefined ? null : hex(privateState.digest(suite)),
    public_state: publicState.sizes,
    service_identities: result.serviceIdentities,
    signature_roots: tally.signatures,
    snapshots: snapshotsFound.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    ...(result.base !== undefined && { base: result.base }),
  };
  return { ok: true, figures };
}
