/** Makes and checks the proof that witnesses have seen the transaction of a receipt. */
import { decodeText } from "@sealane/crypto/input";
import { RECEIPT_BYTES_MAX, ReceiptError, suiteCrypto } from "@sealane/ledger/receipt";
import {
  buildWitnessProof,
  parsePolicy,
  verifyWitnessProof,
  WITNESS_PROOF_BYTES_MAX,
  WitnessError,
  type WitnessedFacts,
} from "@sealane/ledger/witness";
import { base64, formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { durationText } from "../durations.js";
import { nativeSuite, readCertificate, readClaims, readInput, readText } from "../inputs.js";
import type { Io } from "../io.js";
import { openLogSource } from "./log-place.js";

/** An age is shown in the largest of these units that it reaches twice. */
const AGE_UNITS_S = [86_400, 3_600, 60];

export interface ProveFlags {
  readonly serviceCert: string;
}

export interface VerifyFlags extends ProveFlags {
  readonly policy: string;
  readonly maxAge?: number;
  readonly claims?: string;
  readonly json?: boolean;
}

export async function prove(io: Io, target: string, path: string, flags: ProveFlags): Promise<void> {
  const options = await receiptOptions(flags);
  const receipt = await readInput(path, "a receipt", (bytes) => bytes, RECEIPT_BYTES_MAX);
  const proof = await buildWitnessProof(receipt, await openLogSource(target), options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})`, { cause });
  });
  await io.printLine(proof.slice(0, -1));
}

/** @throws {CliError} when the proof is invalid, or does not meet the policy. */
export async function verify(io: Io, path: string, flags: VerifyFlags): Promise<void> {
  const policy = parsePolicy(await readText(flags.policy, "the policy"));
  const claims = await readClaims(flags.claims);
  const text = await readInput(path, "a proof", decodeText, WITNESS_PROOF_BYTES_MAX);
  const now = Math.floor(Date.now() / 1_000);
  const facts = await verifyWitnessProof(`${text.replaceAll("\r\n", "\n").trim()}\n`, {
    ...(await receiptOptions(flags)),
    policy,
    ...(claims && { claims }),
    ...(flags.maxAge !== undefined && { recent: { now, ageMax: flags.maxAge } }),
  }).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError || cause instanceof WitnessError)) throw cause;
    const advice = cause.code === "stale" ? ". Make the proof again from a newer checkpoint" : "";
    throw new CliError(`the proof is not accepted: ${cause.message} (${cause.code})${advice}`, { cause });
  });
  await io.printLine(flags.json === true ? JSON.stringify(jsonOf(facts, now)) : linesOf(facts, now).join("\n"));
}

async function receiptOptions({ serviceCert }: ProveFlags) {
  const { pem } = await readCertificate(nativeSuite, serviceCert, "the service certificate");
  return { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem };
}

function linesOf(
  { transactionId, checkpoint, cosignatures, quorumTime, receipt }: WitnessedFacts,
  now: number,
): string[] {
  const when = (time: number): string => `${dateOf(time)}, ${ageText(now - time)}`;
  return [
    `proof ok: transaction ${formatTxId(transactionId)} is in the log ${checkpoint.origin}`,
    `checkpoint: up to entry ${checkpoint.size - 1}`,
    ...cosignatures.map(({ witness, time }) => `witness ${witness}: ${when(time)}`),
    `quorum: ${quorumTime === undefined ? "the policy demands none, so this rules out no other history" : when(quorumTime)}`,
    `service: ${receipt.serviceId}`,
  ];
}

function jsonOf({ transactionId, checkpoint, cosignatures, quorumTime, receipt }: WitnessedFacts, now: number): object {
  const when = (time: number) => ({ time: dateOf(time), ageSeconds: now - time });
  return {
    transactionId: formatTxId(transactionId),
    leaf: hex(receipt.leaf),
    serviceId: receipt.serviceId,
    checkpoint: { ...checkpoint, root: base64(checkpoint.root) },
    cosignatures: cosignatures.map(({ witness, time }) => ({ witness, ...when(time) })),
    quorum: quorumTime === undefined ? null : when(quorumTime),
  };
}

function dateOf(seconds: number): string {
  return new Date(seconds * 1_000).toISOString();
}

function ageText(seconds: number): string {
  if (seconds === 0) return "just now";
  const distance = Math.abs(seconds);
  const unit = AGE_UNITS_S.find((each) => distance >= 2 * each) ?? 1;
  return `${durationText(Math.floor(distance / unit) * unit * 1_000)} ${seconds > 0 ? "ago" : "ahead of this clock"}`;
}
