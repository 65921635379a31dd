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
import { equalBytes } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { withService } from "../commands/service-options.js";
import { nativeSuite, readInput } from "../inputs.js";
import { findingText } from "../ledger/contains.js";
import { openDirectory, openSnapshots } from "../ledger/directory.js";
import { refusal, serviceIdOf } from "../ledger/verify.js";

const FILE = "a consistency receipt or a chain of identities";

export interface Verification {
  readonly path: string;
  readonly receipt: Uint8Array;
  readonly options: VerifyReceiptOptions & { readonly serviceCertificate: string };
  readonly flags: { readonly serviceCert: string; readonly timeout: number };
  readonly url: string | undefined;
}

/** @throws {CliError}, {ClientError}, {ReceiptError} or {ContradictionError}. */
export async function confirmWith(source: string, verification: Verification): Promise<ConfirmedReceipt> {
  const { receipt, options, flags, url } = verification;
  if (url !== undefined) {
    const { serviceCert, timeout } = flags;
    return withService({ url: [url], serviceCert, timeout }, (client) =>
      new Auditor(client, options).confirm(receipt, { claims: options.claims }),
    );
  }
  const found = await stat(source).catch(() => undefined);
  const isLedger = found?.isDirectory() ?? source.includes("://");
  if (isLedger) return confirmInLedger(source, verification);

  const file = await readInput(source, FILE, (bytes) => bytes);
  const isConsistency = isConsistencyReceipt(file);
  // The user must learn which of the two files is wrong.
  await (isConsistency ? verifyConsistencyReceipt : verifyIdentities)(file, options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    const why = cause.code === "malformed" ? `is not ${FILE}` : `is not valid: ${cause.message}`;
    throw new CliError(`--with: "${source}" ${why} (${cause.code})`, { cause });
  });
  return confirmReceipt(receipt, { ...options, ...(isConsistency ? { consistency: file } : { identities: file }) });
}

async function confirmInLedger(directory: string, { path, receipt, options }: Verification): Promise<ConfirmedReceipt> {
  const { signed: _, ...statement } = await statementOf(receipt, options);
  const { claims, serviceCertificate } = options;
  if (claims !== undefined && !equalBytes(nativeSuite.sha256(claims), statement.claimsDigest ?? new Uint8Array()))
    throw new ReceiptError("claims-mismatch", "the given claims are not those of the transaction");
  const source = await openDirectory(directory);
  const snapshots = await openSnapshots(directory);
  const checks = { suite: nativeSuite, serviceCertificate, ...(snapshots && { snapshots }) };
  const ledger = await verifyLedgerContains(source, checks, [receipt]);
  if (!ledger.ok) throw new CliError(`--with: ${refusal(ledger)}`);
  const failed = ledger.findings.find(({ type }) => type !== "contained");
  if (failed !== undefined) throw new CliError(findingText(path, failed, ledger, serviceIdOf(ledger)));
  return { ...statement, standing: "confirmed" };
}
