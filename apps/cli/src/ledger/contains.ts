/** Says in words whether a ledger contains the history of a receipt. */
import type { LedgerVerified, ReceiptFinding } from "@sealane/ledger";
import { ReceiptError } from "@sealane/verify";
import { formatTxId } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { openEvidence, receiptIn } from "../evidence/evidence-file.js";

const BEHIND = "If this is a backup or a node that is behind, check a newer copy";

/** Reads a receipt, or takes the one on which a proof or a report rests. */
export async function readKeptFile(path: string): Promise<Uint8Array> {
  return receiptIn(await openEvidence(path, "a receipt or a proof")).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`"${path}" is not a valid proof: ${cause.message} (${cause.code})`, { cause });
  });
}

/** @param currentId - The id of the service that signed the ledger last. */
export function findingText(
  path: string,
  { type, txId, serviceId, reason }: ReceiptFinding,
  { lastSigned, firstSeqno }: Pick<LedgerVerified, "lastSigned" | "firstSeqno">,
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
