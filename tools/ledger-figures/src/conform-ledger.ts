/**
 * Checks one ledger of CCF against the figures, transactions and receipts that come with it.
 * The only inputs beside the ledger are its secrets and the certificates of its service.
 */
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import {
  buildReceipt,
  LedgerSecrets,
  type LedgerSource,
  ledgerFigures,
  type TransactionFigures,
} from "@sealane/ledger";
import { ledgerDirectory, snapshotDirectory } from "@sealane/ledger/files";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { base64, fromBase64, fromHex, hex, parseTxId, type Seqno, seqno } from "@sealane/wire";
import { type Comparison, compareJson, sum } from "./differences.js";

/** The figures of one ledger in `expected.json`. */
export interface ExpectedLedger {
  readonly ledger: string;
  readonly transactions: number;
  readonly ledger_secrets: readonly { readonly from_seqno: number; readonly key: string }[];
}

interface ExpectedReceipt {
  readonly transaction_id: string;
  readonly signature_seqno: number;
  readonly root: string;
  readonly leaf: string;
  readonly receipt: object;
  readonly endorsed_by_service_identity: number | null;
  readonly cose_receipt_b64?: string;
  readonly cose_service_identity?: number | null;
}

export interface Conformance {
  readonly name: string;
  readonly figures: Comparison;
  readonly transactions: Comparison;
  readonly receipts: Comparison;
  /** How many of each were compared. */
  readonly counts: {
    readonly transactions: number;
    readonly signatures: number;
    readonly coseSignatures: number;
    readonly receipts: number;
    readonly coseReceipts: number;
    readonly snapshots: number;
  };
}

/**
 * @param directory - Holds `ledger/`, `transactions.jsonl`, `receipts.json`, `service_cert_<k>.pem`
 * and perhaps `snapshots/`.
 */
export async function conformLedger(directory: string, expected: ExpectedLedger): Promise<Conformance> {
  const { ledger: name, ledger_secrets, ...expectedFigures } = expected;
  const secrets = new LedgerSecrets(
    ledger_secrets.map(({ from_seqno, key }) => ({ from: seqno(from_seqno), key: fromHex(key) })),
  );
  const names = (await readdir(directory)).filter((file) => /^service_cert_[0-9]+\.pem$/.test(file)).sort();
  const services = await Promise.all(names.map((file) => readFile(join(directory, file), "utf8")));
  const source = ledgerDirectory(join(directory, "ledger"));
  const snapshots = join(directory, "snapshots");
  const options = { suite, secrets, ...(existsSync(snapshots) ? { snapshots: snapshotDirectory(snapshots) } : {}) };
  const found: TransactionFigures[] = [];
  const steps = ledgerFigures(source, options);
  let step = await steps.next();
  for (; step.done !== true; step = await steps.next()) found.push(step.value);
  const result = step.value;
  if (!result.ok) throw new Error(`${result.at.file}: entry ${result.at.seqno}: ${result.code}: ${result.message}`);
  const { figures } = result;
  const transactions = await compareTransactions(directory, found);
  const expectedReceipts: ExpectedReceipt[] = JSON.parse(await readFile(join(directory, "receipts.json"), "utf8"));
  const receipts = await compareReceipts(source, secrets, services, seqno(expected.transactions), expectedReceipts);
  return {
    name,
    figures: compareJson("figures", expectedFigures, figures),
    transactions,
    receipts,
    counts: {
      transactions: found.length,
      signatures: figures.signatures,
      coseSignatures: figures.cose_signatures,
      receipts: expectedReceipts.length,
      coseReceipts: expectedReceipts.filter(({ cose_receipt_b64 }) => cose_receipt_b64 !== undefined).length,
      snapshots: figures.snapshots.length,
    },
  };
}

async function compareTransactions(directory: string, found: readonly TransactionFigures[]): Promise<Comparison> {
  const text = await readFile(join(directory, "transactions.jsonl"), "utf8");
  const expected: unknown[] = text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => JSON.parse(line));
  return compareJson("transactions", expected, found);
}

/**
 * Builds each receipt again and compares the bytes. Then verifies the given receipt against every
 * service certificate: exactly one must accept it.
 */
async function compareReceipts(
  source: LedgerSource,
  secrets: LedgerSecrets,
  services: readonly string[],
  committed: Seqno,
  expected: readonly ExpectedReceipt[],
): Promise<Comparison> {
  const comparisons: Comparison[] = [];
  for (const [index, given] of expected.entries()) {
    const { json, cose, signatureTxId, root, leaf } = await buildReceipt(source, parseTxId(given.transaction_id), {
      suite,
      secrets,
      committed,
    });
    const found = {
      transaction_id: given.transaction_id,
      signature_seqno: signatureTxId.seqno,
      root: hex(root),
      leaf: hex(leaf),
      receipt: JSON.stringify(json),
      endorsed_by_service_identity: await verifyingService(JSON.stringify(given.receipt), services),
      ...(cose === undefined ? {} : { cose_receipt_b64: base64(cose) }),
      ...(given.cose_receipt_b64 === undefined
        ? {}
        : { cose_service_identity: await verifyingService(fromBase64(given.cose_receipt_b64), services) }),
    };
    comparisons.push(compareJson(`receipts[${index}]`, { ...given, receipt: JSON.stringify(given.receipt) }, found));
  }
  return sum(comparisons);
}

/**
 * The index of the service certificate that accepts a receipt, or null if none does. If several do,
 * the result is a text, which equals no expected value.
 */
async function verifyingService(
  receipt: Uint8Array | string,
  services: readonly string[],
): Promise<number | string | null> {
  const crypto = suiteCrypto(suite);
  const verdicts = await Promise.allSettled(
    services.map((serviceCertificate) => verifyReceipt(receipt, { crypto, serviceCertificate })),
  );
  const holding = verdicts.flatMap(({ status }, index) => (status === "fulfilled" ? [index] : []));
  return holding.length > 1 ? holding.join() : (holding[0] ?? null);
}
