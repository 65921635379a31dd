/** Makes and checks the proof that witnesses have seen a transaction or a root. */

import { openLogSource } from "@sealane/operate/store";
import { parsePolicy, ReceiptError, suiteCrypto, type VerifyOptions } from "@sealane/verify";
import { buildWitnessProof, type WitnessedCheckpoint } from "@sealane/verify/parts";
import { base64, formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { durationText } from "../durations.js";
import { checkFile } from "../evidence/check.js";
import { openEvidence, openReceipt, receiptIn } from "../evidence/evidence-file.js";
import { nativeSuite, readCertificate, readClaims, readText } from "../inputs.js";
import type { Io } from "../io.js";

/** An age is shown in the largest of these units that it reaches twice. */
const AGE_UNITS_S = [86_400, 3_600, 60];
const FOR_PROOFS =
  "For the proof of a value or an auditor's file, use `sealane proof verify --policy FILE --checkpoints PLACE`";

export interface ProveFlags {
  readonly serviceCert: string;
}

interface QuorumFlags {
  readonly policy: string;
  readonly maxAge?: number | undefined;
}

export interface VerifyFlags extends ProveFlags, QuorumFlags {
  readonly claims?: string;
  readonly json?: boolean;
}

export async function prove(io: Io, target: string, path: string, flags: ProveFlags): Promise<void> {
  const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  const options = { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem };
  const receipt = await receiptIn(await openReceipt(path, FOR_PROOFS));
  const proof = await buildWitnessProof(receipt, await openLogSource(target), options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})`, { cause });
  });
  await io.printLine(proof.slice(0, -1));
}

/** @throws {CliError} when the proof is invalid, or does not meet the policy. */
export async function verify(io: Io, path: string, flags: VerifyFlags): Promise<void> {
  const witnesses = await witnessesOf(flags);
  const claims = await readClaims(flags.claims);
  const file = await openEvidence(path, "a proof");
  if (file.kind !== "witness-proof")
    throw new CliError(`"${path}" is not what \`sealane checkpoint prove\` prints. ${FOR_PROOFS}`);
  const { facts } = (await checkFile(file, flags, { kinds: [file.kind], witnesses, claims })).verdict;
  const { transactionId, checkpoint, receipt } = facts;
  const id = formatTxId(transactionId);
  const witnessed = renderWitnessed(facts);
  const json = { transactionId: id, leaf: hex(receipt.leaf), serviceId: receipt.serviceId, ...witnessed.json };
  const title = `proof ok: transaction ${id} is in the log ${checkpoint.origin}`;
  const lines = [title, ...witnessed.lines, `service: ${receipt.serviceId}`];
  await io.printLine(flags.json === true ? JSON.stringify(json) : lines.join("\n"));
}

/** @param checkpoints - Where the log is published. */
export async function witnessesOf(
  { policy, maxAge }: QuorumFlags,
  checkpoints?: string,
): Promise<VerifyOptions["witnesses"]> {
  return {
    policy: parsePolicy(await readText(policy, "the policy")),
    ...(maxAge !== undefined && { recent: { now: nowSeconds(), ageMax: maxAge } }),
    log: checkpoints === undefined ? undefined : await openLogSource(checkpoints),
  };
}

export function renderWitnessed(facts: WitnessedCheckpoint): { readonly json: object; readonly lines: string[] } {
  const now = nowSeconds();
  return { json: jsonOf(facts, now), lines: linesOf(facts, now) };
}

function linesOf({ checkpoint, cosignatures, quorumTime }: WitnessedCheckpoint, now: number): string[] {
  const when = (time: number): string => `${dateOf(time)}, ${ageText(now - time)}`;
  return [
    `checkpoint: up to entry ${checkpoint.size - 1}`,
    ...cosignatures.map(({ witness, time }) => `witness ${witness}: ${when(time)}`),
    `quorum: ${quorumTime === undefined ? "the policy demands none, so this rules out no other history" : when(quorumTime)}`,
  ];
}

function jsonOf({ checkpoint, cosignatures, quorumTime }: WitnessedCheckpoint, now: number): object {
  const when = (time: number) => ({ time: dateOf(time), ageSeconds: now - time });
  return {
    checkpoint: { ...checkpoint, root: base64(checkpoint.root) },
    cosignatures: cosignatures.map(({ witness, time }) => ({ witness, ...when(time) })),
    quorum: quorumTime === undefined ? null : when(quorumTime),
  };
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1_000);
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
