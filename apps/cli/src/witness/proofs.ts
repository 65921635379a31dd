/** Makes the proof that witnesses have seen a transaction or a root. */

import { ReceiptError, suiteCrypto } from "@sealane/verify";
import { buildWitnessProof } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import { openReceipt, receiptIn } from "../evidence/evidence-file.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { openPublishedLog } from "./quorum.js";

const FOR_PROOFS = "For the proof of a value or a report, use `sealane verify --policy FILE`";

export interface ProveFlags {
  readonly serviceCert: string;
}

export async function prove(io: Io, target: string, path: string, flags: ProveFlags): Promise<void> {
  const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  const options = { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem };
  const receipt = await receiptIn(await openReceipt(path, FOR_PROOFS));
  const proof = await buildWitnessProof(receipt, await openPublishedLog(target), options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})`, { cause });
  });
  await io.printLine(proof.slice(0, -1));
}
