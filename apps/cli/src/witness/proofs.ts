/** Makes and checks the proof that witnesses have seen a transaction or a root. */

import { ReceiptError, suiteCrypto } from "@sealane/verify";
import { buildWitnessProof, visibleText } from "@sealane/verify/parts";
import { formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { openEvidence, openReceipt, receiptIn } from "../evidence/evidence-file.js";
import { type JudgeFlags, judgeFile } from "../evidence/judge.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { openPublishedLog, renderWitnessed } from "./quorum.js";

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

/** @throws {CliError} when the proof is invalid, or does not meet the policy. */
export async function verify(io: Io, path: string, flags: JudgeFlags): Promise<void> {
  const file = await openEvidence(path, "a proof");
  if (file.kind !== "witness-proof")
    throw new CliError(`"${path}" is not what \`sealane checkpoint prove\` prints. ${FOR_PROOFS}`);
  const { facts, result, level } = (await judgeFile(io, file, flags, [file.kind])).verdict;
  const { transactionId, checkpoint, receipt } = facts;
  const id = formatTxId(transactionId);
  const witnessed = renderWitnessed(facts);
  const json = {
    ok: result === "proven",
    level,
    transactionId: id,
    leaf: hex(receipt.leaf),
    serviceId: receipt.serviceId,
    ...witnessed.json,
  };
  const title = `proof ok: transaction ${id} is in the log ${checkpoint.origin}`;
  const lines = [title, ...witnessed.lines, `service: ${receipt.serviceId}`];
  await io.printLine((flags.json === true ? [JSON.stringify(json)] : lines).map(visibleText).join("\n"));
}
