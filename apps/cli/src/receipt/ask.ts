/** Gets a receipt from a node, verifies it and prints it. */
import { Auditor, ClientError, ContradictionError } from "@sealane/client";
import { base64, errorCode, formatTxId, fromUtf8, type TxId } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { withService } from "../commands/service-options.js";
import { requireKnown } from "../history/require-known.js";
import { readClaims } from "../inputs.js";
import type { Io } from "../io.js";
import type { GetReceiptFlags } from "./get.js";

/** @throws {CliError} for wrong flags or files, {ClientError} if no node gives a valid receipt. */
export async function askReceipt(io: Io, url: string, txId: TxId, flags: GetReceiptFlags): Promise<void> {
  const { serviceCert, timeout, demand, cose } = flags;
  if (serviceCert === undefined) {
    throw new CliError("--service-cert is missing. The command needs it to check the node and the receipt");
  }
  const claims = await readClaims(flags.claims);
  const form = cose === true ? "cose" : "json";
  const id = formatTxId(txId);
  const line = await withService(
    { url: [url], serviceCert, timeout, demand },
    async (client, { pem: serviceCertificate }) => {
      const to = flags.to && formatTxId(flags.to);
      for (const each of to === undefined ? [id] : [id, to]) await requireKnown(client, each);
      const auditor = new Auditor(client, { serviceCertificate });
      if (flags.consistency === true) return (await auditor.consistency(id, { to })).receipt;
      try {
        const { receipt } = await client.receipt(id, { form, claims, serviceCertificate });
        return form === "cose" ? base64(receipt) : fromUtf8(receipt);
      } catch (error) {
        if (!(error instanceof ClientError) || errorCode(error.cause) !== "not-endorsed") throw error;
        // The ledger keeps the signature of a node that a former key has endorsed.
        const receipt = JSON.stringify(await client.call("GET /tx/:txId/receipt", { params: { txId: id } }));
        const { transactionId } = await auditor.confirm(receipt, { claims });
        if (transactionId === undefined || formatTxId(transactionId) !== id) throw error;
        io.warnLine(
          "sealane: a former key of the service vouches for this receipt. Verify it with --with, or use --cose.",
        );
        return receipt;
      }
    },
  ).catch((cause: unknown) => {
    throw cause instanceof ContradictionError ? new CliError(`${cause.message} (${cause.code})`, { cause }) : cause;
  });
  await io.printLine(line);
}
