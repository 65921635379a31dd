/** `sealane receipt`: proofs that one transaction was committed. */
import { existsSync } from "node:fs";
import type { TxId } from "@sealane/wire";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import type { GetReceiptFlags } from "../receipt/get.js";
import { nodeUrl, txId } from "../values.js";
import { addCommand } from "./command.js";
import { attestedOption, serviceCertOption, timeoutOption } from "./service-options.js";

export function addReceipt(program: Command, io: Io): void {
  const receipt = addCommand(program, "receipt", {
    summary: "get the receipt of a transaction",
    description:
      "Get a receipt: a proof that a transaction is committed. `sealane verify` checks it, and needs only the service certificate.",
    example: "receipt get https://127.0.0.1:8001 2.17 --service-cert service.pem > receipt.json",
  });

  addCommand(receipt, "get", {
    summary: "get a receipt",
    description:
      "Get the receipt of one transaction from a running node, or build it from a ledger directory. Prints one line: JSON, or base64 with --cose.",
    example: [
      "receipt get https://127.0.0.1:8001 2.17 --service-cert service.pem > receipt.json",
      "receipt get ./node0 2.17 --secrets secrets.json > receipt.json",
    ],
  })
    .argument("<from>", "a node's https address, a ledger directory, or a node's data directory")
    .argument("<txid>", "the transaction, such as 2.17", txId)
    .option("--cose", "print the COSE form, which the service itself has signed")
    .option("--consistency", "from a node: print the proof that today's ledger continues this transaction, in base64")
    .option("--to <txid>", "with --consistency: prove the ledger up to this transaction instead", txId)
    .addOption(serviceCertOption("from a node: the service certificate in PEM"))
    .addOption(attestedOption())
    .addOption(timeoutOption("from a node: give up after this time"))
    .option("--secrets <file>", 'from a directory: the ledger secrets: [{"from_seqno": 1, "key": "<64 hex digits>"}]')
    .option("--claims <file>", "the exact bytes that the application claimed in the transaction")
    .option("--committed", "from a directory: you know that the transaction is committed, because a node said so")
    .action(async (from: string, transaction: TxId, flags: GetReceiptFlags, command: Command) => {
      const url = addressIn(from);
      if (flags.to !== undefined && flags.consistency !== true) throw usageError("--to needs --consistency");
      if (flags.consistency === true && (url === undefined || flags.claims !== undefined)) {
        const why = "--consistency needs a node's address, because the service signs it, and takes no --claims";
        throw usageError(why);
      }
      if (url !== undefined) {
        if (["secrets", "committed"].some((name) => command.getOptionValueSource(name) === "cli"))
          throw usageError("--secrets and --committed are for a directory. Leave them out for a node");
        const { askReceipt } = await import("../receipt/ask.js");
        await askReceipt(io, url, transaction, flags);
        return;
      }
      const { getReceipt } = await import("../receipt/get.js");
      await getReceipt(io, from, transaction, flags);
    });
}

/**
 * @returns undefined for a directory or a bucket.
 * @throws {CliError} for an address that is not that of a node.
 */
export function addressIn(from: string): string | undefined {
  const isAddress = /^https?:|^(\[[\d:a-f.]+\]|[\w.-]{2,}):\d+\/?$/i.test(from);
  if (!isAddress || existsSync(from)) return undefined;
  try {
    return nodeUrl(from);
  } catch (cause) {
    const expected = cause instanceof Error ? cause.message : "";
    throw usageError(`the address is invalid. ${expected}`, { cause });
  }
}
