/**
 * Finds the real CCF ledgers and the figures that come with them. If they are missing, the lists
 * below are empty, and each test file has one skipped test that says so.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { fromHex, seqno } from "@sealane/wire";
import { LedgerSecrets } from "../src/entry/ledger-secrets.js";

const directory = join(SHARED, "ccf-ledgers");

export const ccfLedgersPresent = existsSync(join(directory, "expected.json"));
export const ABSENT = "outside data: the real CCF ledgers";

/** Vitest also runs the body of a skipped `describe`, so the lists must be empty. */
function ifPresent<T>(list: readonly T[]): readonly T[] {
  return ccfLedgersPresent ? list : [];
}

export const CCF_LEDGERS = ifPresent([
  "cose_flipflop_service",
  "double_sealed_service",
  "expired_service",
  "sgx_service",
]);

/** The service and the file name. */
export const CCF_SNAPSHOTS = ifPresent<readonly [service: string, name: string]>([
  ["expired_service", "snapshot_61_62.committed"],
  ["sgx_service", "snapshot_99_100.committed"],
  ["sgx_service", "snapshot_138_139.committed"],
]);

export interface Expected {
  readonly ledger: string;
  readonly transactions: number;
  readonly signatures: number;
  readonly last_verified: string;
  readonly root_after_all: string;
  readonly service_identities: number;
  readonly ledger_secrets: readonly { readonly from_seqno: number; readonly key: string }[];
  readonly files: readonly {
    readonly name: string;
    readonly first_seqno: number;
    readonly last_seqno: number;
    readonly positions_offset: number;
  }[];
  readonly signature_roots: readonly {
    readonly seqno: number;
    readonly view: number;
    readonly root: string;
    readonly node: string;
    readonly cose: boolean;
    readonly tree_first_leaf: number;
    readonly tree_leaves: number;
    readonly tree_extra_hashes: number;
  }[];
}

export interface ExpectedTransaction {
  readonly seqno: number;
  readonly view: number;
  readonly entry_type: number;
  readonly flags: number;
  readonly size: number;
  readonly offset: number;
  readonly file: string;
  readonly signature: boolean;
  readonly public_tables: number;
  readonly public_writes: number;
  readonly public_removes: number;
  readonly private_bytes: number;
  readonly private_tables: readonly string[];
  readonly write_set_digest: string;
  readonly claims_digest: string | null;
  readonly commit_evidence: string | null;
  readonly leaf: string;
}

export function expectedOf(name: string): Expected {
  const all: Record<string, Expected> = JSON.parse(readFileSync(join(directory, "expected.json"), "utf8"));
  const expected = all[name];
  if (expected === undefined) throw new Error(`no expected figures for ${name}`);
  return expected;
}

export function transactionsOf(name: string): ExpectedTransaction[] {
  const lines = readFileSync(join(directory, name, "transactions.jsonl"), "utf8").split("\n");
  return lines.filter((line) => line.trim() !== "").map((line) => JSON.parse(line));
}

export function secretsOf(expected: Expected): LedgerSecrets {
  return new LedgerSecrets(
    expected.ledger_secrets.map(({ from_seqno, key }) => ({ from: seqno(from_seqno), key: fromHex(key) })),
  );
}

export function ledgerDirectoryOf(name: string): string {
  return join(directory, name, "ledger");
}

export function snapshotDirectoryOf(name: string): string {
  return join(directory, name, "snapshots");
}

export function serviceCertificatesOf(name: string): string[] {
  const files = [0, 1, 2, 3].map((index) => join(directory, name, `service_cert_${index}.pem`));
  return files.filter((file) => existsSync(file)).map((file) => readFileSync(file, "utf8"));
}
