/** Verifies a receipt and prints what it proves. */
import {
  RECEIPT_BYTES_MAX,
  ReceiptError,
  type ReceiptFacts,
  suiteCrypto,
  verifyReceipt,
} from "@sealane/ledger/receipt";
import { formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { nativeSuite, readCertificate, readClaims, readInput } from "../inputs.js";
import type { Io } from "../io.js";

export interface VerifyReceiptFlags {
  readonly serviceCert: string;
  readonly claims?: string;
  readonly json?: boolean;
}

/** @throws {CliError} when the receipt is invalid. */
export async function verifyReceiptFile(io: Io, path: string, flags: VerifyReceiptFlags): Promise<void> {
  const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  const claims = await readClaims(flags.claims);
  const receipt = await readInput(path, "a receipt", (bytes) => bytes, RECEIPT_BYTES_MAX);
  if (receipt.length === 0) throw new CliError(`"${path}" is empty. Get the receipt again`);
  const facts = await verify(receipt, pem, claims);
  if (flags.json === true) await io.printLine(JSON.stringify(facts, bytesAsHex));
  else for (const line of factLines(facts)) await io.printLine(line);
}

async function verify(receipt: Uint8Array, serviceCertificate: string, claims?: Uint8Array): Promise<ReceiptFacts> {
  const crypto = suiteCrypto(nativeSuite);
  try {
    return await verifyReceipt(receipt, { crypto, serviceCertificate, ...(claims && { claims }) });
  } catch (cause) {
    if (!(cause instanceof ReceiptError)) throw cause;
    if (cause.code === "bad-service-certificate") throw new CliError(`--service-cert: ${cause.message}`, { cause });
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})`, { cause });
  }
}

function factLines(facts: ReceiptFacts): string[] {
  const { transactionId, writeSetDigest, claimsDigest, leaf, root, nodeId, signature, serviceId } = facts;
  return [
    transactionId === undefined
      ? `receipt ok: the service signed a ledger with this leaf or root: ${hex(leaf)}`
      : `receipt ok: transaction ${formatTxId(transactionId)} is committed`,
    ...(writeSetDigest === undefined ? [] : [`write set: ${hex(writeSetDigest)}`]),
    ...(claimsDigest === undefined
      ? []
      : [`claims: ${claimsDigest.some((byte) => byte !== 0) ? hex(claimsDigest) : "none"}`]),
    `root: ${hex(root)}`,
    signature === undefined
      ? `signed by node ${nodeId ?? "unknown"}`
      : `signed by the service in ${formatTxId(signature.txId)}, ${timeText(signature.issuedAt)}`,
    `service: ${serviceId}`,
  ];
}

/** A date, or the number itself if it is too large for one. */
function timeText(seconds: number): string {
  const time = new Date(seconds * 1000);
  return Number.isNaN(time.getTime()) ? `${seconds} s after 1970` : time.toISOString();
}

function bytesAsHex(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? hex(value) : value;
}
