/** Gets a receipt from a node, verifies it and prints it. */
import { base64, formatTxId, fromUtf8, type TxId } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { withService } from "../commands/service-options.js";
import { requireKnown } from "../history/require-known.js";
import { readClaims } from "../inputs.js";
import type { Io } from "../io.js";
import type { GetReceiptFlags } from "./get.js";

/** @throws {CliError} for wrong flags or files, {ClientError} if no node gives a valid receipt. */
export async function askReceipt(io: Io, url: string, txId: TxId, flags: GetReceiptFlags): Promise<void> {
  const { serviceCert, timeout, cose } = flags;
  if (serviceCert === undefined) {
    throw new CliError("--service-cert is missing. The command needs it to check the node and the receipt");
  }
  if (flags.secrets !== undefined || flags.committed === true) {
    io.warnLine("sealane: --secrets and --committed are for a directory. A node needs neither.");
  }
  const claims = await readClaims(flags.claims);
  const form = cose === true ? "cose" : "json";
  const { receipt } = await withService({ url: [url], serviceCert, timeout }, async (client, service) => {
    await requireKnown(client, formatTxId(txId));
    return client.receipt(formatTxId(txId), { form, claims, serviceCertificate: service.pem });
  });
  await io.printLine(form === "cose" ? base64(receipt) : fromUtf8(receipt));
}
