/** Verifies a receipt and prints what it proves. */
import {
  type ConfirmedReceipt,
  ContradictionError,
  confirmReceipt,
  isConsistencyReceipt,
  ReceiptError,
  type ReceiptFacts,
  suiteCrypto,
  verifyConsistencyReceipt,
  verifyReceipt,
} from "@sealane/ledger/receipt";
import { formatTxId, hex } from "@sealane/wire";
import { CliError, EXIT_USAGE } from "../cli-error.js";
import type { ServiceOptions } from "../connection.js";
import { nativeSuite, readCertificate, readClaims } from "../inputs.js";
import type { Io } from "../io.js";
import { readReceiptFile } from "../ledger/contains.js";
import type { Verification } from "./confirm.js";

export interface VerifyReceiptFlags {
  readonly serviceCert: string;
  readonly claims?: string;
  readonly with?: string;
  readonly timeout: number;
  readonly demand?: ServiceOptions["demand"];
  readonly json?: boolean;
}

const CONFIRM = "add --with and a node's address, a ledger directory or a consistency receipt";

/**
 * @param url - The address in `--with`, if that names a node.
 * @throws {CliError} when the receipt is invalid.
 */
export async function verifyReceiptFile(io: Io, path: string, flags: VerifyReceiptFlags, url?: string): Promise<void> {
  const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  const claims = await readClaims(flags.claims);
  const receipt = await readReceiptFile(path);
  const options = { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem, ...(claims && { claims }) };
  try {
    const [facts, lines] = await verify({ path, receipt, options, flags, url });
    if (flags.json === true) await io.printLine(JSON.stringify(facts, bytesAsHex));
    else for (const line of lines) await io.printLine(line);
  } catch (cause) {
    if (cause instanceof ContradictionError) throw new CliError(`${cause.message} (${cause.code})`, { cause });
    if (!(cause instanceof ReceiptError)) throw cause;
    if (cause.code === "bad-service-certificate") throw new CliError(`--service-cert: ${cause.message}`, { cause });
    const mayBeOld = (cause.code === "not-endorsed" || cause.code === "other-service") && flags.with === undefined;
    const hint = mayBeOld && !isConsistencyReceipt(receipt) ? `. If the service had another key then, ${CONFIRM}` : "";
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})${hint}`, { cause });
  }
}

async function verify(
  verification: Verification & { readonly flags: VerifyReceiptFlags },
): Promise<[facts: object, lines: string[]]> {
  const { receipt, options, flags } = verification;
  if (isConsistencyReceipt(receipt)) {
    if (flags.with !== undefined || flags.claims !== undefined) {
      const order = "Name the receipt of the transaction first, and the consistency receipt after --with";
      throw new CliError(`this is a consistency receipt. ${order}`, { exitCode: EXIT_USAGE });
    }
    const facts = await verifyConsistencyReceipt(receipt, options);
    const title = `consistency receipt ok: the service signed its ledger up to ${formatTxId(facts.txId)}`;
    const rest = "no older receipt was compared: verify that one, and name this file after --with";
    return [
      facts,
      [title, `root: ${hex(facts.root)}`, issuedText(facts.issuedAt), `service: ${facts.serviceId}`, rest],
    ];
  }
  if (flags.with !== undefined) {
    const { confirmWith } = await import("./confirm.js");
    const confirmed = await confirmWith(flags.with, verification);
    return [confirmed, statementLines(confirmed)];
  }
  const facts = await verifyReceipt(receipt, options);
  const { standing } = await confirmReceipt(receipt, options);
  return [{ ...facts, standing }, [...statementLines({ ...facts, standing }), ...signerLines(facts)]];
}

function statementLines(receipt: ConfirmedReceipt): string[] {
  const { transactionId, writeSetDigest, claimsDigest, root, leaf = root, standing, former } = receipt;
  const what =
    transactionId === undefined
      ? `the service signed a ledger with this leaf or root: ${hex(leaf)}`
      : `transaction ${formatTxId(transactionId)} is committed`;
  const standingLines = {
    current: [`receipt ok: ${what}`],
    confirmed: [`receipt ok: ${what}`, "the service's current key has signed a ledger that contains it"],
    former: [
      `receipt not confirmed: only a former key of the service says that ${what}`,
      former === undefined
        ? "nothing shows that this was before the end of that identity"
        : `that identity, ${former.id}, ended later, with ${formatTxId(former.last)}`,
      `anyone who has that key can make such a receipt today. To rule that out, ${CONFIRM}`,
    ],
  };
  return [
    ...standingLines[standing],
    ...(writeSetDigest === undefined ? [] : [`write set: ${hex(writeSetDigest)}`]),
    ...(claimsDigest === undefined
      ? []
      : [`claims: ${claimsDigest.some((byte) => byte !== 0) ? hex(claimsDigest) : "none"}`]),
    `root: ${hex(root)}`,
  ];
}

function signerLines({ nodeId, signature, serviceId }: ReceiptFacts): string[] {
  return [
    signature === undefined
      ? `signed by node ${nodeId ?? "unknown"}`
      : `signed by the service in ${formatTxId(signature.txId)}, ${issuedText(signature.issuedAt)}`,
    `service: ${serviceId}`,
  ];
}

/** Shows a date, or the number itself if it is too large for one. */
function issuedText(seconds: number): string {
  const time = new Date(seconds * 1000);
  const text = Number.isNaN(time.getTime()) ? `${seconds} s after 1970` : time.toISOString();
  return `receipt issued at ${text} (not the time of the write)`;
}

function bytesAsHex(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? hex(value) : value;
}
