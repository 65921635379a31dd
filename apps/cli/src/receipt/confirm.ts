/** Checks a receipt of any age with the current certificate, and with what `--with` names. */
import { stat } from "node:fs/promises";
import { Auditor } from "@sealane/client/auditor";
import { verifyLedgerContains } from "@sealane/ledger";
import {
  type ConfirmedReceipt,
  confirmReceipt,
  isConsistencyReceipt,
  ReceiptError,
  statementOf,
  type VerifyReceiptOptions,
  verifyConsistencyReceipt,
  verifyIdentities,
} from "@sealane/ledger/receipt";
import { openLedgerFiles } from "@sealane/operate/store";
import { equalBytes } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { type ServiceOptions, withService } from "../commands/service-options.js";
import { nativeSuite, readInput } from "../inputs.js";
import { findingText } from "../ledger/contains.js";
import { refusal, serviceIdOf } from "../ledger/verify.js";

const FILE = "a consistency receipt or a chain of identities";

export interface Verification {
  readonly path: string;
  readonly receipt: Uint8Array;
  readonly options: VerifyReceiptOptions & { readonly serviceCertificate: string };
  readonly flags: Pick<ServiceOptions, "serviceCert" | "timeout" | "demand">;
  readonly url: string | undefined;
}

/** @throws {CliError}, {ClientError}, {ReceiptError} or {ContradictionError}. */
export async function confirmWith(source: string, verification: Verification): Promise<ConfirmedReceipt> {
  const { receipt, options, flags, url } = verification;
  if (url !== undefined) {
    const { serviceCert, timeout, demand } = flags;
    return withService({ url: [url], serviceCert, timeout, demand }, (client) =>
      new Auditor(client, options).confirm(receipt, { claims: options.claims }),
    );
  }
  if (await isLedger(source)) return confirmInLedger(source, verification);
  return confirmReceipt(receipt, { ...options, ...(await readLink(source, options)) });
}

export async function isLedger(source: string): Promise<boolean> {
  return (await stat(source).catch(() => undefined))?.isDirectory() ?? source.includes("://");
}

/** Reads and verifies the file that `--with` names. */
export async function readLink(
  source: string,
  options: VerifyReceiptOptions,
): Promise<{ readonly consistency: Uint8Array } | { readonly identities: Uint8Array }> {
  const file = await readInput(source, FILE, (bytes) => bytes);
  const isConsistency = isConsistencyReceipt(file);
  // The user must learn which of the two files is wrong.
  await (isConsistency ? verifyConsistencyReceipt : verifyIdentities)(file, options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    const why = cause.code === "malformed" ? `is not ${FILE}` : `is not valid: ${cause.message}`;
    throw new CliError(`--with: "${source}" ${why} (${cause.code})`, { cause });
  });
  return isConsistency ? { consistency: file } : { identities: file };
}

/**
 * @returns the certificates that the service has had, and the id of the one that signed.
 * @throws {CliError} unless the service has signed this ledger, and it has the receipt's history.
 */
export async function requireContained(
  directory: string,
  path: string,
  receipt: Uint8Array,
  serviceCertificate: string,
): Promise<{ readonly certificates: readonly string[]; readonly signerId: string | undefined }> {
  const { ledger: source, snapshots } = await openLedgerFiles(directory);
  const checks = { suite: nativeSuite, serviceCertificate, ...(snapshots && { snapshots }) };
  const ledger = await verifyLedgerContains(source, checks, [receipt]);
  if (!ledger.ok) throw new CliError(`--with: ${refusal(ledger)}`);
  const failed = ledger.findings.find(({ type }) => type !== "contained");
  if (failed !== undefined) throw new CliError(findingText(path, failed, ledger, serviceIdOf(ledger)));
  return { certificates: ledger.serviceCertificates, signerId: ledger.findings[0]?.serviceId };
}

async function confirmInLedger(directory: string, { path, receipt, options }: Verification): Promise<ConfirmedReceipt> {
  const { signed: _, ...statement } = await statementOf(receipt, options);
  const { claims, serviceCertificate } = options;
  if (claims !== undefined && !equalBytes(nativeSuite.sha256(claims), statement.claimsDigest ?? new Uint8Array()))
    throw new ReceiptError("claims-mismatch", "the given claims are not those of the transaction");
  await requireContained(directory, path, receipt, serviceCertificate);
  return { ...statement, standing: "confirmed" };
}
