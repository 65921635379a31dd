/** Says in words whether a ledger contains the history of a receipt. */
import type { LedgerVerified, ReceiptFinding } from "@sealane/ledger";
import { ReceiptError } from "@sealane/ledger/receipt";
import { formatTxId, utf8 } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { anchorReceipt, openProofFile } from "../proof/proof-file.js";

const BEHIND = "If this is a backup or a node that is behind, check a newer copy";

/**
 * @param instead - What to do if the file is a proof of a value.
 * @throws {CliError} if the file cannot be read, is empty, or is such a proof.
 */
export async function readReceiptFile(path: string, instead = "Use `sealane proof verify`"): Promise<Uint8Array> {
  const file = await openProofFile(path, "a receipt");
  if (file instanceof Uint8Array) return file;
  throw new CliError(
    `"${path}" is ${file.type === "proof" ? "a proof" : "an auditor's file"}, not a receipt. ${instead}`,
  );
}

/** Reads a receipt, or takes the one on which a proof or an auditor's file rests. */
export async function readKeptFile(path: string): Promise<Uint8Array> {
  const file = await openProofFile(path, "a receipt or a proof");
  if (file instanceof Uint8Array) return file;
  const receipt = await anchorReceipt(file).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`"${path}" is not a valid proof: ${cause.message} (${cause.code})`, { cause });
  });
  return utf8(receipt);
}

/** @param currentId - The id of the service that signed the ledger last. */
export function findingText(
  path: string,
  { type, txId, serviceId, reason }: ReceiptFinding,
  { lastSigned, firstSeqno }: LedgerVerified,
  currentId: string | undefined,
): string {
  const what = txId === undefined ? `"${path}"` : `${formatTxId(txId)} of "${path}"`;
  const end = lastSigned === undefined ? "nothing is signed" : `it is signed up to ${formatTxId(lastSigned)}`;
  const advice =
    serviceId === currentId
      ? "Keep the receipt, because it is the evidence"
      : "A former identity signed the receipt, so a recovery or a restore has lost it, or somebody else has that key";
  switch (type) {
    case "contained":
      return `contains the history up to ${what}`;
    case "forked":
      return `the ledger is forked: it has another history up to ${what}. ${advice}`;
    case "cut-off":
      return `the ledger is cut off: ${end}, and lacks ${what}. ${serviceId === currentId ? BEHIND : advice}`;
    case "missing":
      return `the ledger is forked or cut off: it lacks the root of ${what}, which names no transaction. ${advice}`;
    case "archived":
      return `the ledger starts with entry ${firstSeqno}, too late to show ${what}. Check the receipt against the archive`;
    case "other-service":
      return `the ledger lacks ${what}, and none of its identities signed that receipt. It is of another service, or the ledger lacks a change of the key too`;
    case "invalid":
      return `"${path}" is not a valid receipt: ${reason}`;
  }
}
