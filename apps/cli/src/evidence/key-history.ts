/** Gets what ties a file of a former key to the current one, from the source in `--with`. */
import { stat } from "node:fs/promises";
import { Auditor, Proofs } from "@sealane/client";
import { LedgerError, verifyLedgerContains } from "@sealane/ledger";
import { confirmWithLedger } from "@sealane/operate";
import { openLedgerFiles } from "@sealane/operate/store";
import { anchoredPart, type KeyHistory, type ReceiptCrypto, ReceiptError } from "@sealane/verify";
import { isConsistencyReceipt, statementOf, verifyConsistencyReceipt, verifyIdentities } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import { withService } from "../commands/service-options.js";
import type { ServiceOptions } from "../connection.js";
import { nativeSuite, readInput } from "../inputs.js";
import { findingText } from "../ledger/contains.js";
import { readLedgerSecrets } from "../ledger/secrets.js";
import { refusal, serviceIdOf } from "../ledger/verify.js";
import { explainLedger } from "../proof/from-ledger.js";
import { type EvidenceFile, isProofOfValues, receiptIn } from "./evidence-file.js";

const FILE = "a consistency receipt or a chain of identities";

export interface WithFlags extends Omit<ServiceOptions, "url"> {
  readonly with: string;
  /** These let a ledger or a node repeat the query of a proof. */
  readonly secrets?: string | undefined;
  readonly endpoint?: string | undefined;
  /** The address in `--with`, if that names a node. */
  readonly url?: string | undefined;
}

interface Trust {
  readonly crypto: ReceiptCrypto;
  readonly serviceCertificate: string;
  readonly claims: Uint8Array | undefined;
}

/** @param check - Verifies the file, and throws if it is not valid. */
export async function checkWith<T>(
  file: EvidenceFile,
  { with: source, url, secrets, endpoint, ...connection }: WithFlags,
  trust: Trust,
  check: (history: KeyHistory) => Promise<T>,
): Promise<T> {
  if (url !== undefined) {
    const { claims, ...service } = trust;
    return withService({ ...connection, url: [url] }, async (client) => {
      if (isProofOfValues(file))
        return new Proofs(client, service).confirm(await anchoredPart(file.content()), check, { endpoint });
      const { consistency } = await new Auditor(client, service).confirm(await receiptIn(file), { claims });
      return check({ consistency });
    });
  }
  const isLedger = (await stat(source).catch(() => undefined))?.isDirectory() ?? source.includes("://");
  if (!isLedger) return check(await readHistory(source, trust));
  if (!isProofOfValues(file)) return check(await searchLedger(source, file, trust));
  const options = {
    ledger: source,
    serviceCertificate: trust.serviceCertificate,
    secrets: await readLedgerSecrets(secrets),
  };
  const history = await confirmWithLedger(await anchoredPart(file.content()), options).catch(async (error: unknown) => {
    await searchLedger(source, file, trust); // its errors name the file, and say what to do
    throw error;
  });
  return check(history).catch((error: unknown) => {
    if (error instanceof LedgerError) explainLedger(error);
    throw error;
  });
}

/** @throws {CliError} unless the service has signed this ledger, and it has the file's history. */
async function searchLedger(directory: string, file: EvidenceFile, trust: Trust): Promise<KeyHistory> {
  const receipt = await receiptIn(file);
  const { root } = await statementOf(receipt, { crypto: trust.crypto });
  const { ledger: source, snapshots } = await openLedgerFiles(directory);
  const checks = { suite: nativeSuite, serviceCertificate: trust.serviceCertificate, ...(snapshots && { snapshots }) };
  const ledger = await verifyLedgerContains(source, checks, [receipt]);
  if (!ledger.ok) throw new CliError(`--with: ${refusal(ledger)}`);
  const failed = ledger.findings.find(({ type }) => type !== "contained");
  if (failed !== undefined) throw new CliError(findingText(file.path, failed, ledger, serviceIdOf(ledger)));
  return { ledger: { root, serviceIds: ledger.findings.flatMap(({ serviceId }) => serviceId ?? []) } };
}

async function readHistory(source: string, trust: Trust): Promise<KeyHistory> {
  const file = await readInput(source, FILE, (bytes) => bytes);
  const isConsistency = isConsistencyReceipt(file);
  // The user must learn which of the two files is wrong.
  await (isConsistency ? verifyConsistencyReceipt : verifyIdentities)(file, trust).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    const why = cause.code === "malformed" ? `is not ${FILE}` : `is not valid: ${cause.message}`;
    throw new CliError(`--with: "${source}" ${why} (${cause.code})`, { cause });
  });
  return isConsistency ? { consistency: file } : { identities: file };
}
